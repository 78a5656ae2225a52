// part setup
import { randomUUID } from "node:crypto";
import { db, sleep } from "lockstep"; // replace with your own
import { createClient } from "redis";

// The URL must follow the primary. Cluster needs createCluster(), and
// Sentinel needs createSentinel(), which can run a command twice.
// If your TLS host requires SNI, set socket.servername.
// Limit (full URL): if SELECT fails on a reconnect, queued commands run
// in database 0. Use that database, or set disableOfflineQueue.
// Limit (failover): if the connection to the old primary stays open,
// commands fail or hang until you restart the process.
// Any other connection that goes silent has the same effect.
// If the old primary stays writable, its pods use a separate cache.
const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();

const RELEASE = `
  if redis.call("GET", KEYS[1]) == ARGV[1] then
    return redis.call("DEL", KEYS[1])
  end
  return 0`;

/**
 * @param {string} key
 * @returns {Promise<{value: unknown, freshUntil: number} | null>}
 */
async function read(key) {
  return JSON.parse((await redis.get(`product:${key}`)) ?? "null");
}
// end

// part handle
/** @param {string} key */
async function refresh(key) {
  const lock = `lock:product:${key}`;
  const token = randomUUID();
  if (!(await redis.set(lock, token, { NX: true, PX: 1000 }))) return;
  try {
    const entry = await read(key);
    if (entry && Date.now() < entry.freshUntil) return;
    const value = (await db.get(key))?.value ?? null;
    const freshUntil = Date.now() + 60_000;
    const json = JSON.stringify({ value, freshUntil });
    await redis.set(`product:${key}`, json, { EX: 600 });
  } finally {
    await redis.eval(RELEASE, { keys: [lock], arguments: [token] });
  }
}

// Nothing here handles writes: an old value stays until it expires.
// A pod whose clock is wrong refreshes too early or too late.
// Use a new key prefix if the cache already holds plain values.
// Values must survive JSON: a Date comes back as a string.
// Limit (failed work): nothing backs off. Each request tries the query
// again, on an empty cache up to 100 times in 5 s.
// Limit (slow work): after 1 s, another client starts a rebuild too.
// Limit (lost reply, SIGTERM): the lock stays until its TTL ends.
// Limit (frozen Redis, outage, full Redis): requests wait or fail.
// Waiting requests can fill the heap, so limit their number.
// Add timeouts, and decide what to do without the cache.
/** @param {import("lockstep").Request} request */
export async function handle({ key }) {
  for (let attempt = 0; attempt < 100; attempt++) {
    const entry = await read(key);
    if (!entry || Date.now() >= entry.freshUntil) {
      refresh(key).catch(console.error); // not awaited
    }
    if (entry) return entry.value;
    await sleep(50); // only an empty cache makes a request wait
  }
  throw new Error(`timed out waiting for product ${key}`);
}
// end
