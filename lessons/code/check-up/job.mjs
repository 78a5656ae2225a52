// Runs a job with Redlock, an ownership check and an idempotency key.

// part setup

import Redis from "ioredis";
import Redlock from "redlock";

// Three or five independent servers: redis://a,redis://b,redis://c
// Give them no replicas: a failover can lose a key, and leaves this
// client on a read-only node. For SNI over TLS, set tls.servername.
const urls = process.env.REDIS_URLS ?? process.env.REDIS_URL;
export const nodes = urls.split(",").map((url) =>
  new Redis(url, {
    commandTimeout: 1000,
    maxRetriesPerRequest: 0,
    socketTimeout: 3000, // replaces a connection that has gone silent
  }).on("error", (err) => console.error("Redis:", err.message)));
export const redlock = new Redlock(nodes);

// end

// part job

// job is your own code, with an id, prepare() and send().
// A node that loses its key in a restart or an eviction votes again.
// Limit (closed connection, lost reply, SIGTERM): the keys can stay
// until their TTL ends.
// Limit (frozen Redis): with its retries, it waits for up to 30 s.
export async function run(redlock, job, ttl = 10_000) {
  let lock = await redlock.acquire([`lock:job-${job.id}`], ttl);
  try {
    const message = await job.prepare(); // the slow part

    // Throws if the lock was lost, before the irreversible step.
    lock = await lock.extend(ttl);

    // The receiver discards duplicates by this idempotency key.
    await job.send(`job:${job.id}`, message);
  } finally {
    // If the release fails, the keys expire with their TTL.
    await redlock.release(lock, { retryCount: 0 }).catch((err) => {
      console.warn("lock expired or release failed:", err.message);
    });
  }
}

// end
