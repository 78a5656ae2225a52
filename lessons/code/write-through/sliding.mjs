// Renews the TTL on each hit, so a popular stale value never expires.

import { createClient } from "redis";
import { db } from "lockstep";

const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();

// Stores a row unless the cache has the same or a newer version.
const STORE = `
local cached = tonumber(redis.call("hget", KEYS[1], "version") or -1)
if tonumber(ARGV[2]) <= cached then return 0 end
redis.call("hset", KEYS[1], "value", ARGV[1], "version", ARGV[2])
redis.call("expire", KEYS[1], 5)
return 1`;

/**
 * @param {string} cacheKey
 * @param {{value: unknown, version: number}} row
 */
function store(cacheKey, row) {
  return redis.eval(STORE, {
    keys: [cacheKey],
    arguments: [JSON.stringify(row.value), String(row.version)],
  });
}

/** @param {import("lockstep").Request} request */
export async function handle({ op, key, value }) {
  const cacheKey = `product:${key}`;
  if (op === "write") {
    const row = await db.set(key, value);
    if (row !== null) await store(cacheKey, row);
    return;
  }
  const cached = await redis.hGet(cacheKey, "value");
  if (cached !== null) {
    await redis.expire(cacheKey, 5);
    return JSON.parse(cached);
  }
  const row = await db.get(key);
  if (row === null) return null;
  await store(cacheKey, row);
  return row.value;
}
