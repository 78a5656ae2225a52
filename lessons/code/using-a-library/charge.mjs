// Charges an invoice under a node-redlock lock.

// part setup

import Redis from "ioredis";
import Redlock from "redlock";

// Three or five independent servers: redis://a,redis://b,redis://c
export const nodes = process.env.REDIS_URLS.split(",").map((url) =>
  new Redis(url, { commandTimeout: 1000, maxRetriesPerRequest: 0 })
    .on("error", (err) => console.error("Redis:", err.message)));

// end

// part lock

export const redlock = new Redlock(nodes, {
  retryCount: 10, // 11 attempts, including the first
  retryDelay: 200,
  retryJitter: 100, // each delay is 100 to 300 ms
  driftFactor: 0.01, // 1% of the TTL
});

// end

// part charge

// billing is your own code, with prepare() and charge().
export async function charge(redlock, billing, invoice, ttl = 10_000) {
  let lock = await redlock.acquire([`lock:invoice-${invoice}`], ttl);
  try {
    const cents = await billing.prepare(invoice); // the slow part

    // Throws if the lock has expired or a quorum no longer has it.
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
