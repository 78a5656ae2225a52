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

/** @param {import("lockstep").Request} request */
export async function handle({ key }) {
  const hit = await redis.get(`product:${key}`);
  return JSON.parse(hit ?? (await rebuild(key)));
}
