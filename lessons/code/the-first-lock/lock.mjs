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

// end

// part acquire

// Returns the token, or null if the lock is held. ttl is in ms.
export async function acquire(client, key, ttl) {
  if (!(ttl >= 1)) throw new Error("ttl must be at least 1 ms");
  const token = randomUUID();
  const reply = await withTimeout(
    client.set(key, token, { NX: true, PX: ttl }),
  );
  return reply === "OK" ? token : null;
}

// end

// part wait

// Retries with jitter until it succeeds or the signal aborts.
export async function acquireWithRetry(client, key, ttl, signal) {
  for (;;) {
    signal?.throwIfAborted();
    const token = await acquire(client, key, ttl);
    if (token) return token;
    await sleep(200 + Math.random() * 100, undefined, { signal });
  }
}

// end

// part usage

// A failover, restart, eviction or clock jump can end the lock early.
// Limit (outage, failed work, lost reply, SIGTERM): the key stays
// until its TTL ends.
// Any other error, timeout or crash can have the same effect.
// Limit (slow work): after 10 s, another client can get the lock.
const key = "lock:invoice-42";
const signal = AbortSignal.timeout(15_000);
const token = await acquireWithRetry(client, key, 10_000, signal);
console.log("acquired", token); // Do the work here.
// The next lesson adds the release.
client.destroy(); // close() would wait for a frozen server

// end
