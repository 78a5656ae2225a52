// Holds a lock whose token and log lines identify the holder.

// part setup

import { randomUUID } from "node:crypto";
import { hostname } from "node:os";
import { Redis } from "ioredis";

// The URL must follow the primary. Sentinel needs the sentinels and
// failoverDetector options, and Redis Cluster needs Redis.Cluster.
// Open connections stay on an old primary that is not demoted.
// Calls then fail, or each server has a holder.
// If your TLS host requires SNI, set tls.servername.
const url = process.env.REDIS_URL ?? "redis://localhost:6379";
export const redis = new Redis(url, {
  commandTimeout: 1000,
  socketTimeout: 3000, // replaces a connection that has gone silent
  // A failover can leave the connection on a replica.
  reconnectOnError: (err) => err.message.includes("READONLY"),
}).on("error", onError);

/** @this {Redis} @param {Error & {command?: {name: string}}} err */
function onError(err) {
  console.error("Redis:", err.message);
  // Reconnect, or ioredis would go on to lock in database 0.
  if (err.command?.name === "select") this.disconnect(true);
}

const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`;

// end

// part lock

// A failover, restart, eviction or clock jump can end the lock early.
// Limit (slow work): nothing renews the lock; "lock lost" reports it.
// Limit (SIGTERM, lost reply): the key can stay until its TTL ends.
// Any other error, timeout or crash can have the same effect.
// Limit (lost reply): a resent release also logs "lock lost".
// Limit (outage): a SET that timed out can run later; its key stays.
// Until then, ioredis keeps each such command in memory.
/**
 * Returns false, without working, if the lock is held.
 * @param {string} key
 * @param {number} ttl In milliseconds.
 * @param {() => Promise<unknown>} work
 */
export async function withLock(key, ttl, work) {
  // The prefix is for people. The random part keeps it unique.
  const token = `${hostname()}:${process.pid}:${randomUUID()}`;
  const start = performance.now();
  // GET returns the holder, if there is one. It needs Redis 7.
  const holder = await redis.set(key, token, "PX", ttl, "NX", "GET");
  // After a lost reply and a resend, the key may be our own.
  if (holder !== null && holder !== token) {
    console.info("lock is busy", { key, holder });
    return false;
  }
  console.info("lock acquired", { key, token });
  try {
    await work();
    return true;
  } finally {
    const heldMs = Math.round(performance.now() - start);
    const fields = { key, token, heldMs };
    await redis.eval(RELEASE, 1, key, token).then(
      (deleted) => deleted
        ? console.info("lock released", fields)
        : console.error("lock lost", fields), // alert on this
      (err) => console.warn("release failed", fields, err.message),
    );
  }
}

// end
