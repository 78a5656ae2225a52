// Runs a task under redis-semaphore's Mutex, on one Redis server.

import { Mutex } from "redis-semaphore";
import { connect } from "../shared/ioredis.mjs";

export const redis = connect();

// part mutex

/**
 * Throws, without running task, if it gets no lock in about 2 s.
 * @template T
 * @param {string} name The key is mutex:NAME.
 * @param {(signal: AbortSignal) => Promise<T>} task
 */
export async function withLock(name, task) {
  const lost = new AbortController();
  const mutex = new GuardedMutex(redis, name, {
    lockTimeout: 10_000, // the TTL
    refreshInterval: 3000,
    acquireTimeout: 2000,
    acquireAttemptsLimit: 20,
    retryInterval: 100 + Math.random() * 100,
    onLockLost: (err) => lost.abort(err), // the default throws
  });
  await mutex.acquire();
  try {
    return await task(lost.signal);
  } finally {
    lost.abort();
    await mutex.release().catch(console.warn);
  }
}

// Treats a Redis error during a renewal as a lost lock.
class GuardedMutex extends Mutex {
  _refresh() {
    return super._refresh().catch(() => false);
  }
}

// end
