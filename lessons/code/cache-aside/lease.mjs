// Cache-aside with leases: a write revokes any fill in progress.

// part setup
import { randomUUID } from "node:crypto";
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

// Returns the cached value. On a miss, the first reader gets the lease.
const LOOKUP = `
local value = redis.call("get", KEYS[1])
if value then return value end
redis.call("set", KEYS[2], ARGV[1], "NX", "EX", 5)
return false`;

// Stores the value only if this reader still holds the lease.
const FILL = `
if redis.call("get", KEYS[2]) ~= ARGV[1] then return 0 end
redis.call("set", KEYS[1], ARGV[2], "EX", 60)
redis.call("del", KEYS[2])
return 1`;

// Values must survive JSON: a Date comes back as a string.
// Normalize the key first: "02" and "2" are different cache entries.
// Every miss runs a query, and a missing row is always a miss.
// If a write fails or crashes halfway, an old value stays for its TTL.
// So can one from a lagging database replica, or one that a failover
// or a restart of Redis brings back.
// Limit (failed work, lost reply, SIGTERM): an unused lease stays for
// 5 s, and until then every reader queries the table.
// Limit (slow work): a read that takes over 5 s is never cached.
// Limit (frozen Redis, outage, full Redis): requests wait or fail.
// Waiting requests can fill the heap, so limit their number.
// Add timeouts, and decide what to do without the cache.
/** @param {import("lockstep").Request} request */
export async function handle({ op, key, value }) {
  // The hash tag in braces puts both keys in one Redis Cluster slot.
  const keys = [`product:{${key}}`, `lease:{${key}}`];
  if (op === "write") {
    await db.set(key, value);
    await redis.del(keys); // the value and the lease, atomically
    return;
  }
  const token = randomUUID();
  const cached = await redis.eval(LOOKUP, { keys, arguments: [token] });
  if (cached !== null) return JSON.parse(String(cached));
  const row = await db.get(key);
  if (row === null) return null;
  await redis.eval(FILL, {
    keys,
    arguments: [token, JSON.stringify(row.value)],
  });
  return row.value;
}

// end
