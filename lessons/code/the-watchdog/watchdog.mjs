// part setup

import { randomUUID } from "node:crypto";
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

export const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
else
  return 0
end`;

// end

// part renew

const RENEW = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("pexpire", KEYS[1], ARGV[2])
else
  return 0
end`;

// Resets the TTL if the key holds our token. Returns whether it did.
export async function renew(client, key, token, ttl) {
  if (!(ttl >= 1)) throw new Error("ttl must be at least 1 ms");
  const renewed = await withTimeout(
    client.eval(RENEW, { keys: [key], arguments: [token, `${ttl}`] }),
  );
  return renewed === 1;
}

// end

// part watchdog

// Renews the lease every ttl / 3, at most maxRenewals times.
// Start it right after acquiring, or the first renewal comes too late.
function startWatchdog(client, lease, maxRenewals) {
  const { key, token, ttl } = lease;
  if (!Number.isFinite(ttl)) throw new Error("ttl must be a number");
  let attempts = 0;
  return setInterval(async () => {
    const start = performance.now();
    if (start >= lease.expiresAt || attempts++ >= maxRenewals) return;
    try {
      const renewed = await renew(client, key, token, ttl);
      lease.expiresAt = renewed ? start + ttl : 0;
    } catch (err) {
      console.error(err); // Retry on the next tick.
    }
  }, ttl / 3);
}

// end

// part keep

// Runs task, which must call assertHeld() before each side effect.
// A pause after the check can still make a write arrive too late.
export async function withWatchdog(client, lease, maxRenewals, task) {
  let ended = false;
  function assertHeld() {
    // Read the clock: timers don't fire on a blocked event loop.
    if (ended || performance.now() >= lease.expiresAt) {
      throw new Error("lock lost");
    }
  }
  const timer = startWatchdog(client, lease, maxRenewals);
  try {
    return await task(assertHeld);
  } finally {
    ended = true; // stops what is left of a failed Promise.all
    clearInterval(timer);
  }
}

// end

// part usage

// Renewals end after an hour. Work that hangs keeps the lock that long.
// A failover, restart, eviction or clock jump can end the lock early.
// Limit (outage, lost reply, SIGTERM): the key stays for its TTL.
// Any other error, timeout or crash can have the same effect.
const key = "lock:job-7";
const token = randomUUID();
const ttl = 9000;
const lease = { key, token, ttl, expiresAt: performance.now() + ttl };
if (await withTimeout(client.set(key, token, { NX: true, PX: ttl }))) {
  try {
    await withWatchdog(client, lease, 1200, async (assertHeld) => {
      console.log("acquired"); // Do the work here.
      assertHeld(); // Then save it.
    });
  } finally {
    await withTimeout(
      client.eval(RELEASE, { keys: [key], arguments: [token] }),
    ).then((deleted) => {
      if (!deleted) console.warn("lock expired before release");
    }, console.error);
  }
}
client.destroy(); // close() would wait for a frozen server

// end
