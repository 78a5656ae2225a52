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

// end

// part release

const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
else
  return 0
end`;

// Deletes the key if it holds our token. Returns whether it did.
export async function release(client, key, token) {
  const deleted = await withTimeout(
    client.eval(RELEASE, { keys: [key], arguments: [token] }),
  );
  return deleted === 1;
}

// end

// part delex

// The same without a script. Requires Redis 8.4 or later.
export async function delex(client, key, token) {
  const command = ["DELEX", key, "IFEQ", token];
  return (await withTimeout(client.sendCommand(command))) === 1;
}

// end

// part usage

// A failover, restart, eviction or clock jump can end the lock early.
// Limit (outage, lost reply, SIGTERM): the key stays for its TTL.
// Any other error, timeout or crash can have the same effect.
// Limit (slow work): after 10 s, another client can get the lock.
const key = "lock:stock-7";
const token = randomUUID();
const reply = client.set(key, token, { NX: true, PX: 10_000 });
if (await withTimeout(reply)) {
  try {
    console.log("acquired"); // Do the work here.
  } finally {
    // Log a failed release, so that it cannot mask the result.
    await release(client, key, token).then((released) => {
      if (!released) console.warn("lock expired before release");
    }, console.error);
  }
}
client.destroy(); // close() would wait for a frozen server

// end
