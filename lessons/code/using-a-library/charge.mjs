// Charges an invoice under a node-redlock lock.

// part setup

import { setTimeout as sleep } from "node:timers/promises";
import Redlock from "redlock";
import { connect } from "../shared/ioredis.mjs";
import { nodeURLs } from "../shared/node-urls.mjs";

export const nodes = nodeURLs().map((url) =>
  connect({ maxRetriesPerRequest: 0 }, url));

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
export async function charge(redlock, billing, invoice, ttl = 10_000) {
  let lock = await acquire(redlock, `lock:invoice-${invoice}`, ttl);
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
    await redlock.release(lock, { retryCount: 0 }).catch((err) => {
      console.warn("lock expired or release failed:", err.message);
    });
  }
}

// end
