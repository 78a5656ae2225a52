// Cache-aside.

// part setup
import { createClient } from "redis";
import { db } from "lockstep"; // replace with your own

const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();
// end

// part handle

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
