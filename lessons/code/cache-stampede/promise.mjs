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
/** @type {Map<string, Promise<string>>} */
const rebuilds = new Map();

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
