// Protects a shared report with fencing tokens.

// part setup

import { randomUUID } from "node:crypto";
import { createClient } from "redis";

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
client.on("error", (err) => console.error("Redis:", err.message));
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

// One script, so that no pause can come between SET and INCR.
// The hash tag {report} puts both keys in one Redis Cluster slot.
const ACQUIRE = `
if redis.call("set", KEYS[1], ARGV[1], "NX", "PX", ARGV[2]) then
  return redis.call("incr", KEYS[2])
end
return false`;

// Returns { owner, fence }, or null if the lock is already held.
export async function acquire(client, ttl) {
  const owner = randomUUID();
  const fence = await withTimeout(client.eval(ACQUIRE, {
    keys: ["lock:{report}", "fence:lock:{report}"],
    arguments: [owner, String(ttl)],
  }));
  return fence === null ? null : { owner, fence };
}

// end

// part write

export class StaleError extends Error {}

const keys = ["{report}", "{report}:fence", "{report}:owner"];

// The store accepts a higher token, or an equal one from the same
// owner. A failover can make Redis issue one token to two clients.
// It does not order the writes of one holder, so acquire a new token
// after a write has failed.
const CHECK = `
local fence = tonumber(ARGV[1])
local highest = tonumber(redis.call("get", KEYS[2]) or "0")
local owner = redis.call("get", KEYS[3]) or ""
if fence < highest or (fence == highest and ARGV[2] ~= owner) then
  return false
end
redis.call("mset", KEYS[2], ARGV[1], KEYS[3], ARGV[2])
`;

const WRITE = CHECK + `return redis.call("set", KEYS[1], ARGV[3])`;

export async function write(client, body, { fence, owner }) {
  const reply = await withTimeout(client.eval(WRITE, {
    keys,
    arguments: [String(fence), owner, body],
  }));
  if (reply === null) throw new StaleError("stale fencing token");
}

// end

// part read

// Reading records the token too, which fences off earlier holders.
const READ = CHECK + `return redis.call("get", KEYS[1]) or ""`;

export async function read(client, { fence, owner }) {
  const body = await withTimeout(client.eval(READ, {
    keys,
    arguments: [String(fence), owner],
  }));
  if (body === null) throw new StaleError("stale fencing token");
  return body;
}

// end

// part append

const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`;

// Appends a line. Returns false if the lock is already held.
// After an error, the line may be there already; a retry adds it again.
// Redis is also the store here. A failover, a restart or an eviction
// can lose writes, or the highest token and with it the protection.
// If Redis loses the counter, tokens are stale until it catches up.
// Limit (failover): the client can need a restart, as its setup says.
// Limit (full URL): a failed SELECT can put the lock in database 0.
// Limit (outage, lost reply, SIGTERM): the key stays for its TTL.
// Any other error, timeout or crash can have the same effect.
export async function append(client, line) {
  const lock = await acquire(client, 10_000);
  if (lock === null) return false;
  try {
    const body = await read(client, lock);
    await write(client, `${body}${line}\n`, lock);
    return true;
  } finally {
    await withTimeout(client.eval(RELEASE, {
      keys: ["lock:{report}"],
      arguments: [lock.owner],
    })).then((deleted) => {
      if (!deleted) console.warn("lock expired before release");
    }, console.error);
  }
}

// end
