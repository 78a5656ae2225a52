// part setup
import { db } from "lockstep"; // replace with your own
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

/** @param {import("lockstep").Request} request */
export async function handle({ key }) {
  const [hit, remainingMs] = await Promise.all([
    redis.get(`product:${key}`),
    redis.pTTL(`product:${key}`),
  ]);
  const headStartMs = -DELTA_MS * BETA * Math.log(Math.random());
  if (hit !== null && headStartMs < remainingMs) return JSON.parse(hit);
  try {
    return JSON.parse(await rebuild(key));
  } catch (err) {
    if (hit === null) throw err;
    console.error("early refresh failed:", err);
    return JSON.parse(hit); // it was still valid when we read it
  }
}
// end
