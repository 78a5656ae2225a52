// Protects a shared report with fencing tokens.

// part setup

import { randomUUID } from "node:crypto";
import { createClient } from "redis";

export const client = createClient({ url: process.env.REDIS_URL });
client.on("error", (err) => console.error("Redis:", err.message));
await client.connect();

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
  const fence = await client.eval(ACQUIRE, {
    keys: ["lock:{report}", "fence:lock:{report}"],
    arguments: [owner, String(ttl)],
  });
  return fence === null ? null : { owner, fence };
}

// end

// part write

export class StaleError extends Error {}

// The store rejects a lower token and accepts an equal or higher one.
const WRITE = `
local highest = tonumber(redis.call("get", KEYS[2]) or "0")
if tonumber(ARGV[1]) < highest then
  return false
end
redis.call("set", KEYS[2], ARGV[1])
return redis.call("set", KEYS[1], ARGV[2])`;

export async function write(client, body, fence) {
  const reply = await client.eval(WRITE, {
    keys: ["{report}", "{report}:fence"],
    arguments: [String(fence), body],
  });
  if (reply === null) throw new StaleError("stale fencing token");
}

// end

// part read

// Reading records the token too, which fences off earlier holders.
const READ = `
local highest = tonumber(redis.call("get", KEYS[2]) or "0")
if tonumber(ARGV[1]) < highest then
  return false
end
redis.call("set", KEYS[2], ARGV[1])
return redis.call("get", KEYS[1]) or ""`;

export async function read(client, fence) {
  const body = await client.eval(READ, {
    keys: ["{report}", "{report}:fence"],
    arguments: [String(fence)],
  });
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
export async function append(client, line) {
  const lock = await acquire(client, 10_000);
  if (lock === null) return false;
  try {
    const body = await read(client, lock.fence);
    await write(client, `${body}${line}\n`, lock.fence);
    return true;
  } finally {
    await client
      .eval(RELEASE, {
        keys: ["lock:{report}"],
        arguments: [lock.owner],
      })
      .then((deleted) => {
        if (!deleted) console.warn("lock expired before release");
      }, console.error);
  }
}

// end
