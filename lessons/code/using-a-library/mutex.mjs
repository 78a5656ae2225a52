// Runs a task under redis-semaphore's Mutex, on one Redis server.

// part mutex

import { Redis } from "ioredis";
import { Mutex } from "redis-semaphore";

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

// The library does not catch a Redis error during a renewal, which
// would end the process. Report it as a lost lock instead.
// One failed renewal thus aborts the task, and skips the release.
class GuardedMutex extends Mutex {
  _refresh() {
    return super._refresh().catch(() => false);
  }
}

// A task that hangs keeps the lock, so give it its own timeouts.
// A failover, restart, eviction or clock jump can end the lock early.
// Limit (SIGTERM, lost reply): the key can stay until its TTL ends.
// Any other error, timeout or crash can have the same effect.
// Limit (outage): a SET that timed out can run later; its key stays.
// Until then, ioredis keeps each such command in memory.
/**
 * Throws, without running task, if it gets no lock in 2 to 4 s.
 * A pause can outlast the TTL before the signal aborts, so protect
 * important writes in the database too.
 * @template T
 * @param {string} name The key is mutex:NAME.
 * @param {(signal: AbortSignal) => Promise<T>} task
 */
export async function withLock(name, task) {
  const lost = new AbortController();
  const mutex = new GuardedMutex(redis, name, {
    lockTimeout: 10_000, // the TTL
    refreshInterval: 3000,
    acquireTimeout: 2000, // on the wall clock, which can jump
    acquireAttemptsLimit: 20,
    retryInterval: 100 + Math.random() * 100,
    // The default throws in a timer, which ends the process.
    onLockLost: (err) => lost.abort(err),
  });
  await mutex.acquire();
  try {
    return await task(lost.signal);
  } finally {
    lost.abort(); // stops what is left of a failed Promise.all
    // A failed release must not hide the result of the task.
    await mutex.release().catch((err) => {
      console.warn("release failed:", err.message);
    });
  }
}

// end
