// part setup
import { createClient } from "redis";

// Only the simulator has this module. Put your own query in
// loadProduct, and delete the import.
import { db } from "lockstep";

const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();

const TTL_SECONDS = 60;

// Replace this with your own query.
/**
 * Returns the row, such as pg's rows[0], or undefined if it is absent.
 * @param {string} key
 */
const loadProduct = async (key) => (await db.get(key))?.value;

/** @param {string} key */
async function rebuild(key) {
  const row = await loadProduct(key);
  const json = JSON.stringify(row ?? null);
  await redis.set(`product:${key}`, json, { EX: TTL_SECONDS });
  return json;
}
// end

// part handle
const DELTA_MS = 200; // how long a rebuild takes
const BETA = 1; // a higher value refreshes earlier

/**
 * Returns the product whose ID is `key`, or null if there is none.
 * @param {{key: string}} request
 */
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
