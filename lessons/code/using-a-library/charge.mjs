// Charges an invoice under a node-redlock lock.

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

function onError(err) {
  console.error("Redis:", err.message);
  // Reconnect, or ioredis would go on to lock in database 0.
  if (err.command?.name === "select") this.disconnect(true);
}

// end

// part lock

export const redlock = new Redlock(nodes, {
  retryCount: 0, // the default is 10, with a retryDelay of 200 ms
  driftFactor: 0.01, // 1% of the TTL
});

// Retry outside the library, so that each attempt measures its own
// validity and removes its keys if it fails.
async function acquire(redlock, key, ttl, retries = 10) {
  for (let attempt = 0; ; attempt++) {
    try {
      return await redlock.acquire([key], ttl);
    } catch (err) {
      if (attempt === retries) throw err;
    }
    await sleep(100 + Math.random() * 200); // 200 ms with jitter
  }
}

// end

// part charge

// billing is your own code, with prepare() and charge().
// After a restart, an eviction or a clock jump, a node can vote twice.
// Limit (closed connection, lost reply, SIGTERM): the keys can stay
// until their TTL ends.
// Any other error, timeout or crash can have the same effect.
// Limit (frozen Redis): with its retries, it waits for up to 30 s.
// Even one such node can make contending workers run out of tries.
export async function charge(redlock, billing, invoice, ttl = 10_000) {
  let lock = await acquire(redlock, `lock:invoice-${invoice}`, ttl);
  try {
    const cents = await billing.prepare(invoice); // the slow part

    // Throws if the lock has expired or a quorum no longer has it.
    // Both checks read the wall clock, so a jump can mislead them.
    lock = await lock.extend(ttl);
    if (lock.expiration - Date.now() < ttl / 2) {
      throw new Error("the lock may expire during the charge");
    }
    // A pause can still start here, so make the charge idempotent.
    const idempotencyKey = `charge:${invoice}`;
    await billing.charge({ invoice, cents, idempotencyKey });
  } finally {
    // If the release fails, the keys expire with their TTL.
    await redlock.release(lock, { retryCount: 0 }).catch((err) => {
      console.warn("lock expired or release failed:", err.message);
    });
  }
}

// end
