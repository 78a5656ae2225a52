// Cache-aside.

// part setup
import { createClient } from "redis";
import { db } from "lockstep"; // replace with your own

// The URL must follow the primary. Cluster needs createCluster(), and
// Sentinel needs createSentinel(), which can run a command twice.
// If your TLS host requires SNI, set socket.servername.
// Limit (full URL): if SELECT fails on a reconnect, queued commands run
// in database 0. Use that database, or set disableOfflineQueue.
// Limit (failover): if the connection to the old primary stays open,
// commands fail or hang until you restart the process.
// Any other connection that goes silent has the same effect.
// If the old primary stays writable, its pods use a separate cache.
// They miss the writes of other pods until an entry expires.
const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();
// end

// part handle

// Values must survive JSON: a Date comes back as a string.
// Normalize the key first: "02" and "2" are different cache entries.
// Every miss runs a query, and a missing row is always a miss.
// Limit (slow work): after a slow read, or a write that fails or
// crashes halfway, an old value can stay until its TTL ends.
// So can one from a lagging database replica, or one that a failover
// or a restart of Redis brings back.
// Limit (frozen Redis, outage, full Redis): requests wait or fail.
// Waiting requests can fill the heap, so limit their number.
// Add timeouts, and decide what to do without the cache.
/** @param {import("lockstep").Request} request */
export async function handle({ op, key, value }) {
  const cacheKey = `product:${key}`;
  if (op === "write") {
    await db.set(key, value);
    await redis.del(cacheKey);
    return;
  }
  const cached = await redis.get(cacheKey);
  if (cached !== null) return JSON.parse(cached);
  const row = await db.get(key);
  if (row === null) return null;
  await redis.set(cacheKey, JSON.stringify(row.value), { EX: 60 });
  return row.value;
}

// end
