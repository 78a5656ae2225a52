// Locks an invoice on Redis Cluster and issues a fencing token.

// part setup

import { randomUUID } from "node:crypto";
import Redis from "ioredis";
import { RELEASE } from "../shared/release-script.mjs";
import { withTimeout } from "../shared/timeout.mjs";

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
    tls: protocol === "rediss:" ? {} : undefined,
    // Leave a silent primary, and look for its replacement.
    socketTimeout: 3000,
  },
});
cluster.on("error", (err) => console.error("Redis:", err.message));

// end

const ACQUIRE = `
if redis.call("set", KEYS[1], ARGV[1], "NX", "PX", ARGV[2]) then
  return redis.call("incr", KEYS[2])
end
-- The client resends after a lost reply, so the key may be our own.
if redis.call("get", KEYS[1]) == ARGV[1] then
  return tonumber(redis.call("get", KEYS[2]))
end
return false`;

// part lock

/**
 * Returns null if the lock is already held. Release it in finally.
 * @param {string} id @param {number} ttl
 */
export async function acquire(id, ttl) {
  // The hash tag {id} puts both keys in one slot.
  const keys = [`lock:{${id}}`, `fence:{${id}}`];
  const owner = randomUUID();
  const release = () =>
    withTimeout(cluster.eval(RELEASE, 1, keys[0], owner), 3000)
      .catch(console.error);
  try {
    const reply = cluster.eval(ACQUIRE, 2, ...keys, owner, ttl);
    const fence = await withTimeout(reply, 3000);
    return fence === null ? null : { fence: Number(fence), release };
  } catch (err) {
    await release(); // the script may still run
    throw err;
  }
}

// end
