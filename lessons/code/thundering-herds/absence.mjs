import { createClient } from "redis";

// Only the simulator has this module. Put your own query in
// loadProduct, and delete the import.
import { db } from "lockstep";

const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();

const TTL_MS = 5000;
const JITTER_MS = 10000;
const ABSENT_MS = 2000;

// part handle
// Replace this with your own query.
/**
 * Returns the row, such as pg's rows[0], or undefined if it is absent.
 * @param {string} key
 */
const loadProduct = async (key) => (await db.get(key))?.value;

// Draw a new TTL for every SET.
const ttl = () => TTL_MS + Math.floor(Math.random() * JITTER_MS);

/**
 * Returns the product whose ID is `key`, or null if there is none.
 * @param {{key: string}} request
 */
export async function handle({ key }) {
  const name = `product:${key}`;
  const hit = await redis.get(name);
  if (hit !== null) return JSON.parse(hit);

  const row = (await loadProduct(key)) ?? null;
  if (row === null) {
    // GET returns this as the string "null", which is a hit.
    await redis.set(name, "null", { PX: ABSENT_MS, NX: true });
    return null;
  }
  await redis.set(name, JSON.stringify(row), { PX: ttl() });
  return JSON.parse(JSON.stringify(row)); // the same as on a hit
}
// end
