// part setup

import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { createClient } from "redis";

// Connects to localhost:6379 if REDIS_URL is not set.
// The URL must follow the primary. Cluster needs createCluster(), and
// Sentinel needs createSentinel(), which can run a command twice.
// If your TLS host requires SNI, set socket.servername.
// Limit (full URL): if SELECT fails on a reconnect, queued commands run
// in database 0. Use that database, or set disableOfflineQueue.
// Limit (failover): if the connection to the old primary stays open,
// commands fail or hang until you restart the process.
// Any other connection that goes silent has the same effect.
// If the old primary stays writable, each server can have a holder.
export const client = createClient({ url: process.env.REDIS_URL });
client.on("error", console.error);
await withTimeout(client.connect(), 5000);

// node-redis can wait forever. A timed-out command may still run later.
// It stays in memory, so a long freeze under load fills the heap.
function withTimeout(promise, ms = 1000) {
  let timer;
  const timeout = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error("Redis timed out")), ms);
  });
  return Promise.race([promise, timeout]).finally(() =>
    clearTimeout(timer),
  );
}

const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
else
  return 0
end`;
const release = (client, key, token) =>
  withTimeout(
    client.eval(RELEASE, { keys: [key], arguments: [token] }),
  );

// end

// part two

// ttl is how long the lock lasts; wait is how long to keep retrying.
export async function acquire(client, key, { ttl, wait = 0 }) {
  if (!(ttl >= 1)) throw new Error("ttl must be at least 1 ms");
  if (typeof (ttl + wait) !== "number" || isNaN(ttl + wait)) {
    throw new Error("ttl and wait must be numbers");
  }
  const deadline = performance.now() + wait;
  for (;;) {
    const token = randomUUID();
    const start = performance.now(); // before the TTL starts
    const reply = client.set(key, token, { NX: true, PX: ttl });
    try {
      if (await withTimeout(reply)) {
        return { key, token, expiresAt: start + ttl };
      }
    } catch (err) {
      // Redis may still run the SET, so queue a release behind it.
      release(client, key, token).catch(console.error);
      throw err;
    }
    const left = deadline - performance.now();
    if (left <= 0) throw new Error("lock is busy; try again later");
    await sleep(Math.min(left, 200 + Math.random() * 100));
  }
}

// end

// part work

// Runs task, then releases the lock. The task calls timeLeft() before
// each side effect and uses the result as that call's timeout.
// A pause after the check can still make a write arrive too late.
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
    lease.expiresAt = 0; // stops what is left of a failed Promise.all
    const deleted = await release(client, lease.key, lease.token)
      .catch(console.error);
    if (deleted === 0) console.warn("lock expired before release");
  }
}

// end

// part usage

// A failover, restart, eviction or clock jump can end the lock early.
// Limit (lost reply, SIGTERM): the key stays until its TTL ends.
// Any other error, timeout or crash can have the same effect.
const key = "lock:stock-7";
const lease = await acquire(client, key, { ttl: 6000, wait: 1000 });
await withLease(client, lease, async (timeLeft) => {
  console.log("acquired");
  const signal = AbortSignal.timeout(timeLeft());
  await sleep(100, undefined, { signal }); // Do the work here.
});
client.destroy(); // close() would wait for a frozen server

// end
