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
const DELTA_MS = 200; // how long a rebuild takes
const BETA = 1; // a higher value refreshes earlier

// It does not protect an empty cache: every miss runs the query.
// Limit (slow work): if a query takes longer than DELTA_MS, many
// requests run it at once.
// Nothing here handles writes: an old value stays until it expires.
// Values must survive JSON: a Date comes back as a string.
// Limit (frozen Redis, outage, full Redis): requests wait or fail.
// Waiting requests can fill the heap, so limit their number.
// Add timeouts, and decide what to do without the cache.
/** @param {import("lockstep").Request} request */
export async function handle({ key }) {
  const [hit, remainingMs] = await Promise.all([
    redis.get(`product:${key}`),
    redis.pTTL(`product:${key}`),
  ]);
  const headStartMs = -DELTA_MS * BETA * Math.log(Math.random());
  if (hit !== null && headStartMs < remainingMs) return JSON.parse(hit);
  try {
    return JSON.parse(await rebuild(key));
  } catch (err) {
    if (hit === null) throw err;
    console.error("early refresh failed:", err);
    return JSON.parse(hit); // it was still valid when we read it
  }
}
// end
