// part setup
import { db } from "lockstep";
import { createClient } from "redis";

const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();

/** @param {string} key */
async function rebuild(key) {
  const row = await db.get(key);
  const json = JSON.stringify(row?.value ?? null);
  await redis.set(`product:${key}`, json, { EX: 60 });
  return json;
}
// end

// part handle
const DELTA_MS = 200; // how long a rebuild takes
const BETA = 1; // a higher value refreshes earlier

// Values must survive JSON: a Date comes back as a string.
// Limit (frozen Redis): requests wait for Redis, and fail if it is
// down. Add timeouts, and decide what to do without the cache.
/** @param {import("lockstep").Request} request */
export async function handle({ key }) {
  const [hit, remainingMs] = await Promise.all([
    redis.get(`product:${key}`),
    redis.pTTL(`product:${key}`),
  ]);
  const headStartMs = -DELTA_MS * BETA * Math.log(Math.random());
  const usable = hit !== null && headStartMs < remainingMs;
  return JSON.parse(usable ? hit : await rebuild(key));
}
// end
