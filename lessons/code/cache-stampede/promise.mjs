// part setup
import { db } from "lockstep"; // replace with your own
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

/** @param {string} key */
async function rebuild(key) {
  const row = await db.get(key);
  const json = JSON.stringify(row?.value ?? null);
  await redis.set(`product:${key}`, json, { EX: 60 });
  return json;
}
// end

// part handle
/** @type {Map<string, Promise<string>>} */
const rebuilds = new Map();

// Nothing here handles writes: an old value stays until it expires.
// Values must survive JSON: a Date comes back as a string.
// Limit (slow work): if a query hangs, every request for its key waits.
// Limit (frozen Redis, outage, full Redis): requests wait or fail.
// Waiting requests can fill the heap, so limit their number.
// Add timeouts, and decide what to do without the cache.
/** @param {import("lockstep").Request} request */
export async function handle({ key }) {
  const hit = await redis.get(`product:${key}`);
  if (hit !== null) return JSON.parse(hit);

  let pending = rebuilds.get(key);
  if (!pending) {
    pending = rebuild(key).finally(() => rebuilds.delete(key));
    rebuilds.set(key, pending);
  }
  return JSON.parse(await pending);
}
// end
