import { db } from "lockstep"; // replace with your own
import { createClient } from "redis";

const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();

const TTL_MS = 5000;
const JITTER_MS = 10000;
const ABSENT_MS = 2000;

// part handle
// Draw a new TTL for every SET.
const ttl = () => TTL_MS + Math.floor(Math.random() * JITTER_MS);

/** @param {import("lockstep").Request} request */
export async function handle({ key }) {
  const name = `product:${key}`;
  const hit = await redis.get(name);
  if (hit !== null) return JSON.parse(hit);

  const row = await db.get(key);
  if (row === null) {
    // GET returns this as the string "null", which is a hit.
    await redis.set(name, "null", { PX: ABSENT_MS, NX: true });
    return null;
  }
  await redis.set(name, JSON.stringify(row.value), { PX: ttl() });
  return row.value;
}
// end
