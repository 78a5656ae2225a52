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

const TTL_MS = 5000;
const JITTER_MS = 10000;
const ABSENT_MS = 2000;

// Draw a new TTL for every SET.
const ttl = () => TTL_MS + Math.floor(Math.random() * JITTER_MS);

// Nothing here handles writes: an old value stays until it expires.
// Values must survive JSON: a Date comes back as a string.
// Concurrent misses for one key each run the query.
// Limit (frozen Redis, outage, full Redis): requests wait or fail.
// Waiting requests can fill the heap, so limit their number.
// Add timeouts, and decide what to do without the cache.
/** @param {import("lockstep").Request} request */
export async function handle({ key }) {
  const name = `product:${key}`;
  const hit = await redis.get(name);
  if (hit !== null) return JSON.parse(hit);

  const row = await db.get(key);
  if (row === null) {
    // GET returns this as the string "null", which is a hit.
    await redis.set(name, "null", { PX: ABSENT_MS, NX: true });
    return null;
  }
  await redis.set(name, JSON.stringify(row.value), { PX: ttl() });
  return row.value;
}
