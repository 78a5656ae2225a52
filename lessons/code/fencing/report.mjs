// Protects a shared report with fencing tokens.

// part setup

import { randomUUID } from "node:crypto";
import { newClient } from "../shared/node-redis.mjs";
import { release } from "../shared/release.mjs";

export const client = newClient();
await client.connect();

// The hash tag {report} puts all keys in one Redis Cluster slot.
const LOCK = "lock:{report}";
const COUNTER = "fence:lock:{report}";

// end

// part acquire

const ACQUIRE = `
if redis.call("set", KEYS[1], ARGV[1], "NX", "PX", ARGV[2]) then
  return redis.call("incr", KEYS[2])
end
return false`;

// Returns null if the lock is held.
export async function acquire(client, ttl) {
  const owner = randomUUID();
  try {
    const fence = await client.eval(ACQUIRE, {
      keys: [LOCK, COUNTER],
      arguments: [owner, String(ttl)],
    });
    return fence === null ? null : { owner, fence };
  } catch (err) {
    await release(client, LOCK, owner); // it may still run
    throw err;
  }
}

// end

export class StaleError extends Error {}

const keys = ["{report}", "{report}:fence", "{report}:owner"];

// part check

// Accepts a higher token, or an equal one from the same owner.
const CHECK = `
local fence = tonumber(ARGV[1])
local highest = tonumber(redis.call("get", KEYS[2]) or "0")
local owner = redis.call("get", KEYS[3]) or ""
if fence < highest or (fence == highest and ARGV[2] ~= owner) then
  return false
end
redis.call("mset", KEYS[2], ARGV[1], KEYS[3], ARGV[2])
`;

// end

// part write

const WRITE = CHECK + `return redis.call("set", KEYS[1], ARGV[3])`;

export async function write(client, body, { fence, owner }) {
  const reply = await client.eval(WRITE, {
    keys,
    arguments: [String(fence), owner, body],
  });
  if (reply === null) throw new StaleError("stale fencing token");
}

// end

// part read

// Reading records the token too, which fences off earlier holders.
const READ = CHECK + `return redis.call("get", KEYS[1]) or ""`;

export async function read(client, { fence, owner }) {
  const body = await client.eval(READ, {
    keys,
    arguments: [String(fence), owner],
  });
  if (body === null) throw new StaleError("stale fencing token");
  return body;
}

// end

// part append

// Appends a line. Returns false if the lock is already held.
export async function append(client, line) {
  const lock = await acquire(client, 10_000);
  if (lock === null) return false;
  try {
    const body = await read(client, lock);
    await write(client, `${body}${line}\n`, lock);
    return true;
  } finally {
    await release(client, LOCK, lock.owner);
  }
}

// end
