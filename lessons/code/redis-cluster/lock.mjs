// Locks an invoice on Redis Cluster and issues a fencing token.

// part setup

import { randomUUID } from "node:crypto";
import Redis from "ioredis";

// A few seed nodes are enough. The client discovers the rest.
const urls = process.env.REDIS_URLS ?? process.env.REDIS_URL;
const seeds = (urls ?? "redis://localhost:7000").split(",")
  .map((seed) => (seed.includes("://") ? seed : `redis://${seed}`));
const { protocol, username, password } = new URL(seeds[0]);
export const cluster = new Redis.Cluster(seeds, {
  // Keep host names, because TLS checks them against the certificate.
  dnsLookup: (host, done) => done(null, host),
  // The discovered nodes get only these options, not the seed's URL.
  redisOptions: {
    username: decodeURIComponent(username),
    password: decodeURIComponent(password),
    tls: protocol === "rediss:" ? {} : undefined, // SNI: add servername
    // Leave a silent primary, and look for its replacement.
    socketTimeout: 3000,
  },
});
cluster.on("error", (err) => console.error("Redis:", err.message));

/**
 * ioredis queues commands in an outage. A timed-out one may still run.
 * It stays in memory, so a long outage under load fills the heap.
 * @template T
 * @param {Promise<T>} promise
 * @returns {Promise<T>}
 */
function withTimeout(promise, ms = 3000) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(reject, ms, new Error("Redis timed out"));
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

// end

// part lock

const ACQUIRE = `
if redis.call("set", KEYS[1], ARGV[1], "NX", "PX", ARGV[2]) then
  return redis.call("incr", KEYS[2])
end
-- The client resends after a lost reply, so the key may be our own.
if redis.call("get", KEYS[1]) == ARGV[1] then
  return tonumber(redis.call("get", KEYS[2]))
end
return false`;

const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`;

// A failover, a restart or an eviction can lose the lock early, and set
// the counter back, so that tokens are issued again. A clock jump can
// also end the lock early.
// Each id keeps its counter forever, so Redis needs memory for that.
// While its slot moves to another node, acquiring can fail.
// Limit (slow work): the lock expires after ttl, so the resource must
// check the fencing token.
// Limit (outage, lost reply, SIGTERM): the key stays for its TTL.
// Any other error, timeout or crash can have the same effect.
/**
 * Returns null if the lock is already held. Release it in finally.
 * @param {string} id @param {number} ttl
 */
export async function acquire(id, ttl) {
  // The hash tag {id} puts both keys in one slot. An id that is empty
  // or starts with } fails with CROSSSLOT.
  const keys = [`lock:{${id}}`, `fence:{${id}}`];
  const owner = randomUUID();
  const fence = await withTimeout(
    cluster.eval(ACQUIRE, 2, ...keys, owner, ttl));
  if (fence === null) return null;
  const release = () =>
    withTimeout(cluster.eval(RELEASE, 1, keys[0], owner))
      .catch(console.error); // must not hide the result of the work
  return { fence: Number(fence), release };
}

// end
