// Cache-aside.

// part setup
import { createClient } from "redis";
import { db } from "lockstep";

const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();
// end

// part handle

// Values must survive JSON: a Date comes back as a string.
// Limit (slow work): after a slow read or a failed DEL, an old value
// can stay until its TTL ends.
// Limit (frozen Redis, outage): requests wait for Redis or fail, and
// a miss fails while Redis is full or read-only. Add timeouts, and
// decide what to do without the cache.
/** @param {import("lockstep").Request} request */
export async function handle({ op, key, value }) {
  const cacheKey = `product:${key}`;
  if (op === "write") {
    await db.set(key, value);
    await redis.del(cacheKey);
    return;
  }
  const cached = await redis.get(cacheKey);
  if (cached !== null) return JSON.parse(cached);
  const row = await db.get(key);
  if (row === null) return null;
  await redis.set(cacheKey, JSON.stringify(row.value), { EX: 60 });
  return row.value;
}

// end
