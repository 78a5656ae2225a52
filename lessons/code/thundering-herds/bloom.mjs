import { createHash } from "node:crypto";
import { createClient } from "redis";

// Only the simulator has this module. Put your own queries in loadIds
// and loadProduct, and delete the import.
import { db } from "lockstep";

const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();

const TTL_MS = 5000;
const JITTER_MS = 10000;
const ABSENT_MS = 2000;
const ROWS = 100; // how many rows you expect, which sizes the filter

// part filter
const HASHES = 7; // at most 8, because each takes 32 bits of SHA-256
const BITS_PER_ROW = 9.6; // for simplicity, each bit takes a byte here
const bits = new Uint8Array(Math.ceil(ROWS * BITS_PER_ROW));

/** @param {string} key */
function positions(key) {
  const hex = createHash("sha256").update(`${key}`).digest("hex");
  return Array.from({ length: HASHES }, (_, i) => {
    return parseInt(hex.slice(8 * i, 8 * i + 8), 16) % bits.length;
  });
}

// Replace this with your own query, which returns an array of all IDs.
const loadIds = async () => Array.from(Array(ROWS), (_, i) => i + 1);

// Call this in every process before you insert a row.
/** @param {string | number} id */
export function addId(id) {
  for (const position of positions(String(id))) bits[position] = 1;
}
for (const id of await loadIds()) addId(id);

/** @param {string} key */
const mayExist = (key) => positions(key).every((i) => bits[i]);
// end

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
  if (!mayExist(key)) return null;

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
