// Prevents a cache stampede with a lock that fails open.

// part setup

import { randomUUID } from "node:crypto";
import Redis from "ioredis";

// The URL must follow the primary. Sentinel needs the sentinels and
// failoverDetector options, and Redis Cluster needs Redis.Cluster.
// Open connections stay on an old primary that is not demoted.
// Calls then fail, or each server has a holder.
// If your TLS host requires SNI, set tls.servername.
// While Redis is frozen or loading its data, timed-out commands stay
// in memory and can run later. Under load, they can fill the heap.
// Fail fast. By default, commands wait for Redis to come back.
export const client = new Redis(process.env.REDIS_URL, {
  commandTimeout: 1000,
  socketTimeout: 3000, // replaces a connection that has gone silent
  maxRetriesPerRequest: 0,
  // A failover can leave the connection on a replica.
  reconnectOnError: (err) => err.message.includes("READONLY"),
});
client.on("error", onError);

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

// part rebuild

// Rebuilds a page, or returns the stale copy if another worker is
// already rebuilding it. rebuild() renders and stores the page.
// Limit (lost reply, SIGTERM): the key stays until its TTL ends.
// Any other error, timeout or crash can have the same effect.
// Limit (fails open): after any Redis error or timeout, even one that
// a paused process causes, every worker rebuilds.
// Limit (slow work): after 30 s, another worker rebuilds the page too.
export async function refresh(client, name, stale, rebuild) {
  const key = `lock:${name}`;
  const token = randomUUID();
  try {
    const acquired = await client.set(key, token, "PX", 30_000, "NX");
    // ioredis resends after a lost reply, so the key may be our own.
    if (!acquired && (await client.get(key)) !== token) return stale;
  } catch {
    // Redis is unavailable. The lock only saves work, so continue.
  }
  try {
    return await rebuild();
  } finally {
    // Release after a timeout too: the SET may have been applied.
    await client.eval(RELEASE, 1, key, token).then((deleted) => {
      if (!deleted) console.warn("lock expired before release");
    }, console.error);
  }
}

// end
