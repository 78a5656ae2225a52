// Charges an invoice with node-redlock's using(), avoiding its pitfalls.

// part using

import { setTimeout as sleep } from "node:timers/promises";
import { Redis } from "ioredis";
import Redlock from "redlock";

// Three or five independent servers: redis://a,redis://b,redis://c
// Give them no replicas: a failover can lose a key, and leaves this
// client on a read-only node. For SNI over TLS, set tls.servername.
// While Redis is frozen or loading its data, timed-out commands stay
// in memory and can run later. Under load, they can fill the heap.
const urls =
  (process.env.REDIS_URLS ?? process.env.REDIS_URL)?.split(",") ?? [];
export const nodes = urls.map((url) =>
  new Redis(url, {
    commandTimeout: 200, // must be well above a round trip
    maxRetriesPerRequest: 0,
    socketTimeout: 3000, // replaces a connection that has gone silent
  }).on("error", onError));

/** @this {Redis} @param {Error & {command?: {name: string}}} err */
function onError(err) {
  console.error("Redis:", err.message);
  // Reconnect, or ioredis would go on to lock in database 0.
  if (err.command?.name === "select") this.disconnect(true);
}

// The library's own retries would count against the lock's validity.
const redlock = new Redlock(nodes, { retryCount: 0 });

/**
 * Runs task at most once, under a lock that renews itself.
 * It renews 500 ms before expiry, so a pause that long can lose it.
 * During that time, it retries a failed renewal without any delay.
 * It reads the wall clock: a jump forward can lose the lock, and a jump
 * back prolongs those retries, which delays the signal and the result.
 * A task that hangs keeps the lock, so give it its own timeouts.
 * One that ends during a renewal leaves a timer behind, which delays
 * the exit of the process by up to ttl.
 * @template T
 * @param {string} key
 * @param {{ttl: number, wait: number}} options In milliseconds.
 * @param {(signal: AbortSignal) => Promise<T>} task
 * @returns {Promise<T>}
 */
export async function withLock(key, { ttl, wait }, task) {
  if (typeof (ttl + wait) !== "number" || isNaN(ttl + wait)) {
    throw new Error("ttl and wait must be numbers");
  }
  const deadline = performance.now() + wait;
  for (;;) {
    /** @type {Promise<T> | undefined} */
    let started;
    try {
      return await redlock.using([key], ttl, (signal) => {
        // Also abort what is left of a failed Promise.all.
        const stop = new AbortController();
        signal.addEventListener("abort", () => stop.abort());
        started = Promise.resolve(stop.signal).then(task)
          .finally(() => stop.abort());
        return started;
      });
    } catch (err) {
      if (started) {
        // Never retry now. This rethrows the task's own error.
        const result = await started;
        console.warn("lock expired or release failed:", String(err));
        return result;
      }
      if (performance.now() >= deadline) throw err;
    }
    await sleep(100 + Math.random() * 200);
  }
}

/**
 * @typedef {object} Billing Your own code.
 * @property {(id: string) => Promise<number>} prepare
 * @property {(id: string, cents: number) => Promise<unknown>}
 *   debitIfUnpaid Checks, debits and marks paid in one transaction.
 */

// After a restart, an eviction or a clock jump, a node can vote twice.
// Limit (closed connection, lost reply, SIGTERM): the keys can stay
// until their TTL ends.
// Any other error, timeout or crash can have the same effect.
// Limit (slow work): the signal can come after the lock expires.
/** @param {Billing} billing @param {string} id */
export function charge(billing, id) {
  const options = { ttl: 3000, wait: 10_000 };
  return withLock(`lock:invoice-${id}`, options, async (signal) => {
    const cents = await billing.prepare(id); // the slow part
    if (signal.aborted) throw new Error("lock lost");
    // The signal can be late, so the database has the last word.
    await billing.debitIfUnpaid(id, cents);
  });
}

// end
