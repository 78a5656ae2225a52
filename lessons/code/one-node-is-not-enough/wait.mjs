// part setup

import { randomUUID } from "node:crypto";
import { createClient } from "redis";

// WAIT blocks its connection, so give the lock its own client.
// Calls that share one can time out behind a WAIT, and leave keys.
// The URL must follow the primary. With Sentinel or Redis Cluster,
// you must find the primary of the key yourself.
// If your TLS host requires SNI, set socket.servername.
// Limit (failover): if the connection to the old primary stays open,
// commands fail or hang until you restart the process.
// Any other connection that goes silent has the same effect.
// If the old primary stays writable, each server can have a holder.
export const client = createClient({
  url: process.env.REDIS_URL,
  commandsQueueMaxLength: 10_000, // or a frozen Redis fills the heap
  // WAIT only covers writes made on the same connection, so it
  // must not be queued and sent after a reconnect.
  disableOfflineQueue: true,
});
client.on("error", console.error);
await withTimeout(client.connect(), 5000);

// node-redis can wait forever. A timed-out command may still run later.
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

// end

// part wait

export const release = (client, key, token) =>
  withTimeout(
    client.eval(RELEASE, { keys: [key], arguments: [token] }),
  ).then((deleted) => {
    if (!deleted) console.warn("lock expired before release");
  }, console.error);

// Returns the token once a replica has acknowledged the key, or null.
// If no replica is online, as after a failover, it skips the wait.
// The Redis user needs INFO, which the ACL rule -@dangerous removes.
// Keep timeout between 1 ms and the TTL: WAIT treats 0 as no limit.
export async function acquire(client, key, ttl, timeout) {
  if (!(ttl >= 1)) throw new Error("ttl must be at least 1 ms");
  const token = randomUUID();
  const reply = await withTimeout(
    client.set(key, token, { NX: true, PX: ttl }),
  );
  if (reply !== "OK") return null;

  let confirmed = false;
  try {
    confirmed = await confirm(client, timeout);
  } finally {
    // A failed WAIT does not roll back the SET.
    if (!confirmed) await release(client, key, token);
  }
  return confirmed ? token : null;
}

async function confirm(client, timeout) {
  const info = await withTimeout(client.info("replication"));
  if (!info.includes("state=online")) {
    console.warn("no replica is online; the lock has only one copy");
    return true;
  }
  const replicas = client.wait(1, timeout);
  return (await withTimeout(replicas, timeout + 1000)) > 0;
}

// end

// part usage

// A failover, restart, eviction or clock jump can end the lock early.
// Limit (closed connection, lost reply, SIGTERM): the key can stay
// until its TTL ends.
// Any other error, timeout or crash can have the same effect.
// Limit (slow work): after 30 s, another client can get the lock.
const key = "lock:stock-7";
const token = await acquire(client, key, 30_000, 1000);
if (token) {
  try {
    console.log("acquired"); // Do the work here.
  } finally {
    await release(client, key, token);
  }
} else {
  console.log("lock is busy, or no replica acknowledged it");
}
client.destroy(); // close() would wait for a frozen server

// end
