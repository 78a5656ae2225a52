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

/** @param {string} key */
async function rebuild(key) {
  const row = await db.get(key);
  const json = JSON.stringify(row?.value ?? null);
  await redis.set(`product:${key}`, json, { EX: 60 });
  return json;
}
// end

// part handle
// Nothing here handles writes: an old value stays until it expires.
// Values must survive JSON: a Date comes back as a string.
// Limit (failed work): each waiting request tries the query in turn.
// Limit (slow work): after 1 s, another client starts a rebuild too.
// Limit (lost reply, SIGTERM): the lock stays until its TTL ends.
// Limit (frozen Redis, outage, full Redis): requests wait or fail.
// Waiting requests can fill the heap, so limit their number.
// Add timeouts, and decide what to do without the cache.
/** @param {import("lockstep").Request} request */
export async function handle({ key }) {
  const lock = `lock:product:${key}`;
  const token = randomUUID();
  for (let attempt = 0; attempt < 100; attempt++) {
    const hit = await redis.get(`product:${key}`);
    if (hit !== null) return JSON.parse(hit);

    if (await redis.set(lock, token, { NX: true, PX: 1000 })) {
      try {
        // The previous holder may have just filled the cache.
        const filled = await redis.get(`product:${key}`);
        return JSON.parse(filled ?? (await rebuild(key)));
      } finally {
        await redis
          .eval(RELEASE, { keys: [lock], arguments: [token] })
          .catch(console.error);
      }
    }
    await sleep(50);
  }
  throw new Error(`timed out waiting for product ${key}`);
}
// end
