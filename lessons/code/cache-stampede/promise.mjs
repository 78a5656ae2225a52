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
/** @type {Map<string, Promise<string>>} */
const rebuilds = new Map();

/**
 * Returns the product whose ID is `key`, or null if there is none.
 * @param {{key: string}} request
 */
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
