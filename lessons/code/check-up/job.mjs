// Runs a job with Redlock, an ownership check and an idempotency key.

// part setup

import { setTimeout as sleep } from "node:timers/promises";
import Redis from "ioredis";
import Redlock from "redlock";

// Three or five independent servers: redis://a,redis://b,redis://c
// Give them no replicas: a failover can lose a key, and leaves this
// client on a read-only node. For SNI over TLS, set tls.servername.
// While Redis is frozen or loading its data, timed-out commands stay
// in memory and can run later. Under load, they can fill the heap.
const urls = process.env.REDIS_URLS ?? process.env.REDIS_URL;
export const nodes = urls.split(",").map((url) =>
  new Redis(url, {
    commandTimeout: 1000,
    maxRetriesPerRequest: 0,
    socketTimeout: 3000, // replaces a connection that has gone silent
  }).on("error", onError));
export const redlock = new Redlock(nodes, { retryCount: 0 });

function onError(err) {
  console.error("Redis:", err.message);
  // Reconnect, or ioredis would go on to lock in database 0.
  if (err.command?.name === "select") this.disconnect(true);
}

// end

// part job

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

// job is your own code, with an id, prepare() and send().
// After a restart, an eviction or a clock jump, a node can vote twice.
// Limit (closed connection, lost reply, SIGTERM): the keys can stay
// until their TTL ends.
// Any other error, timeout or crash can have the same effect.
// Limit (frozen Redis): with its retries, it waits for up to 30 s.
// Even one such node can make contending workers run out of tries.
export async function run(redlock, job, ttl = 10_000) {
  let lock = await acquire(redlock, `lock:job-${job.id}`, ttl);
  try {
    const message = await job.prepare(); // the slow part

    // Throws if the lock was lost, before the irreversible step.
    lock = await lock.extend(ttl);

    // The receiver discards duplicates by this idempotency key.
    await job.send(`job:${job.id}`, message);
  } finally {
    // If the release fails, the keys expire with their TTL.
    await redlock.release(lock).catch((err) => {
      console.warn("lock expired or release failed:", err.message);
    });
  }
}

// end
