// part setup

import { setTimeout as sleep } from "node:timers/promises";
import { newClient } from "../shared/node-redis.mjs";
import { release } from "../shared/release.mjs";
import { tryLock } from "../shared/try-lock.mjs";

export const client = newClient();
await client.connect();

// end

// part two

// ttl is how long the lock lasts; wait is how long to keep retrying.
export async function acquire(client, key, { ttl, wait = 0 }) {
  if (!Number.isFinite(wait)) throw new Error("wait must be a number");
  const deadline = performance.now() + wait;
  for (;;) {
    const lease = await tryLock(client, key, ttl);
    if (lease) return lease;
    const left = deadline - performance.now();
    if (left <= 0) throw new Error("lock is busy; try again later");
    await sleep(Math.min(left, 200 + Math.random() * 100));
  }
}

// end

// part work

// The task calls timeLeft() before each side effect,
// and uses the result as that call's timeout.
export async function withLease(client, lease, task) {
  function timeLeft() {
    // Read the clock: timers don't fire on a blocked event loop.
    const ms = Math.floor(lease.expiresAt - performance.now());
    if (ms <= 0) throw new Error("lock expired");
    return ms;
  }
  try {
    return await task(timeLeft);
  } finally {
    lease.expiresAt = 0;
    await release(client, lease.key, lease.token);
  }
}

// end

// part usage

const key = "lock:stock-7";
const lease = await acquire(client, key, { ttl: 6000, wait: 1000 });
await withLease(client, lease, async (timeLeft) => {
  console.log("acquired");
  const signal = AbortSignal.timeout(timeLeft());
  await sleep(100, undefined, { signal }); // Do the work here.
});
client.destroy();

// end
