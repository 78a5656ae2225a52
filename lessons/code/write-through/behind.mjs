// Write-behind. Until the next flush, a write exists only in Redis.

import { createClient } from "redis";
import { db, id, sleep } from "lockstep";

const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();

/** @param {import("lockstep").Request} request */
export async function handle({ op, key, value }) {
  const cacheKey = `product:${key}`;
  if (op === "write") {
    await redis
      .multi()
      .set(cacheKey, JSON.stringify(value), { EX: 5 })
      .rPush("unsaved", JSON.stringify([key, value]))
      .exec();
    return;
  }
  const cached = await redis.get(cacheKey);
  if (cached !== null) return JSON.parse(cached);
  const row = await db.get(key);
  if (row === null) return null;
  const json = JSON.stringify(row.value);
  await redis.set(cacheKey, json, { NX: true, EX: 5 });
  return row.value;
}

async function flushEverySecond() {
  for (;;) {
    await sleep(1000);
    for (const entry of await redis.lRange("unsaved", 0, -1)) {
      const [key, value] = JSON.parse(entry);
      await db.set(key, value);
      await redis.lPop("unsaved");
    }
  }
}

// A single flusher keeps the writes in order.
if (id === "A") flushEverySecond();
