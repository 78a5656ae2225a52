// Runs a job with Redlock, an ownership check and an idempotency key.

// part setup

import { setTimeout as sleep } from "node:timers/promises";
import Redlock from "redlock";
import { connect } from "../shared/ioredis.mjs";
import { nodeURLs } from "../shared/node-urls.mjs";

export const nodes = nodeURLs().map((url) =>
  connect({ maxRetriesPerRequest: 0 }, url));
export const redlock = new Redlock(nodes, { retryCount: 0 });

// end

// The library's own retries keep the keys of a failed attempt, so two
// workers can block each other. Retry outside it instead.
async function acquire(redlock, key, ttl) {
  for (let attempt = 0; ; attempt++) {
    try {
      return await redlock.acquire([key], ttl);
    } catch (err) {
      if (attempt === 10) throw err;
    }
    await sleep(100 + Math.random() * 200);
  }
}

// part job

// job is your own code, with an id, prepare() and send().
export async function run(redlock, job, ttl = 10_000) {
  let lock = await acquire(redlock, `lock:job-${job.id}`, ttl);
  try {
    const message = await job.prepare(); // the slow part

    // Throws if the lock was lost, before the irreversible step.
    lock = await lock.extend(ttl);

    // The receiver discards duplicates by this idempotency key.
    await job.send(`job:${job.id}`, message);
  } finally {
    await redlock.release(lock).catch((err) => {
      console.warn("lock expired or release failed:", err.message);
    });
  }
}

// end
