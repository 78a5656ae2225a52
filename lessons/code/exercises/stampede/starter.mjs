import { randomUUID } from "node:crypto";
import { db, sleep } from "lockstep";
import { createClient } from "redis";

const redis = await createClient().connect();

const RELEASE = `
  if redis.call("GET", KEYS[1]) == ARGV[1] then
    return redis.call("DEL", KEYS[1])
  end
  return 0`;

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
