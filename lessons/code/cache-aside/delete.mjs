// Cache-aside.

// part setup
import { createClient } from "redis";

// Only the simulator has this module. Put your own queries in
// loadProduct and saveProduct, and delete the import.
import { db } from "lockstep";

const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();
// end

// part handle

const TTL_SECONDS = 60;

// Replace these two with your own queries.
/**
 * Returns the row, such as pg's rows[0], or undefined if it is absent.
 * @param {string} key
 */
const loadProduct = async (key) => (await db.get(key))?.value;
/**
 * Resolves once the write has committed.
 * @param {string} key
 * @param {unknown} value
 */
const saveProduct = (key, value) => db.set(key, value);

/**
 * If `op` is "write", saves `value` for the product whose ID is `key`.
 * Otherwise, returns that product, or null if there is none.
 * @param {{op: string, key: string, value?: unknown}} request
 */
export async function handle({ op, key, value }) {
  const cacheKey = `product:${key}`;
  if (op === "write") {
    await saveProduct(key, value);
    await redis.del(cacheKey);
    return;
  }
  const cached = await redis.get(cacheKey);
  if (cached !== null) return JSON.parse(cached);
  const row = (await loadProduct(key)) ?? null;
  if (row === null) return null;
  await redis.set(cacheKey, JSON.stringify(row), { EX: TTL_SECONDS });
  return JSON.parse(JSON.stringify(row)); // the same as on a hit
}

// end
