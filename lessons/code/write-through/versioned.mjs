// Write-through in which the row's version orders the stores.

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

// Stores a row unless the cache has the same or a newer version.
// Versions must start at 1, and keep growing if a row is recreated.
const STORE = `
local cached = tonumber(redis.call("hget", KEYS[1], "version") or 0)
if tonumber(ARGV[2]) <= cached then return 0 end
redis.call("hset", KEYS[1], "value", ARGV[1], "version", ARGV[2])
redis.call("expire", KEYS[1], 5)
return 1`;

/**
 * @param {string} cacheKey
 * @param {{value: unknown, version: number}} row
 */
function store(cacheKey, row) {
  return redis.eval(STORE, {
    keys: [cacheKey],
    arguments: [JSON.stringify(row.value), String(row.version)],
  });
}

// Use a new key prefix if the cache already holds plain values.
// Values must survive JSON: a Date comes back as a string.
// Normalize the key first: "02" and "2" are different cache entries.
// Every miss runs a query, and a missing row is always a miss.
// Limit (slow work): once the key expires or is evicted, an old
// version can return.
// If a write fails or crashes halfway, an old value stays for its TTL.
// So can one from a lagging database replica, or one that a failover
// or a restart of Redis brings back.
// Limit (frozen Redis, outage, full Redis): requests wait or fail.
// Waiting requests can fill the heap, so limit their number.
// Add timeouts, and decide what to do without the cache.
/** @param {import("lockstep").Request} request */
export async function handle({ op, key, value }) {
  const cacheKey = `product:${key}`;
  if (op === "write") {
    const row = await db.set(key, value);
    if (row !== null) await store(cacheKey, row);
    return;
  }
  const cached = await redis.hGet(cacheKey, "value");
  if (cached !== null) return JSON.parse(cached);
  const row = await db.get(key);
  if (row === null) return null;
  await store(cacheKey, row);
  return row.value;
}

// end
