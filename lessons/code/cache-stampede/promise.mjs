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
/** @type {Map<string, Promise<string>>} */
const rebuilds = new Map();

// Values must survive JSON: a Date comes back as a string.
// Limit (slow work): if a query hangs, every request for its key waits.
// Limit (frozen Redis, outage): requests wait for Redis or fail, and
// a miss fails while Redis is full or read-only. Add timeouts, and
// decide what to do without the cache.
/** @param {import("lockstep").Request} request */
export async function handle({ key }) {
  const hit = await redis.get(`product:${key}`);
  if (hit !== null) return JSON.parse(hit);

  let pending = rebuilds.get(key);
  if (!pending) {
    pending = rebuild(key).finally(() => rebuilds.delete(key));
    rebuilds.set(key, pending);
  }
  return JSON.parse(await pending);
}
// end
