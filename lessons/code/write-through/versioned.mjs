// Write-through in which the row's version orders the stores.

// part setup
import { createClient } from "redis";

// Only the simulator has this module. Put your own queries in
// loadProduct and saveProduct, and delete the import.
import { db } from "lockstep";

const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();
// end

// part script

const TTL_SECONDS = 5;
/** Stores a row unless the cache has the same or a newer version. */
const STORE = `
local cached = tonumber(redis.call("hget", KEYS[1], "version") or -1)
if tonumber(ARGV[2]) <= cached then return 0 end
redis.call("hset", KEYS[1], "value", ARGV[1], "version", ARGV[2])
redis.call("expire", KEYS[1], ${TTL_SECONDS})
return 1`;

// end

/**
 * @param {string} cacheKey
 * @param {{version: number | string} | null | undefined} row
 */
async function store(cacheKey, row) {
  if (!row) return;
  await redis.eval(STORE, {
    keys: [cacheKey],
    arguments: [JSON.stringify(row), String(row.version)],
  });
}

// part handle

// Replace these with your own queries, whose rows need a `version`.
/**
 * Returns the row, such as pg's rows[0], or undefined if it is absent.
 * @param {string} key
 */
const loadProduct = (key) => db.get(key).then(asRow);
/**
 * Commits the write and returns the new row, such as rows[0] of
 * UPDATE … SET …, version = version + 1 WHERE id = $1 RETURNING *
 * @param {string} key
 * @param {unknown} value
 */
const saveProduct = (key, value) => db.set(key, value).then(asRow);
/**
 * Delete this. It caches a row of the simulator as its bare value.
 * @param {{value: unknown, version: number} | null} row
 */
const asRow = (row) => row && { ...row, toJSON: () => row.value };

/**
 * If `op` is "write", saves `value` for the product whose ID is `key`.
 * Otherwise, returns that product, or null if there is none.
 * @param {{op: string, key: string, value?: unknown}} request
 */
export async function handle({ op, key, value }) {
  const cacheKey = `product:${key}`;
  if (op === "write") {
    await store(cacheKey, await saveProduct(key, value));
    return;
  }
  const cached = await redis.hGet(cacheKey, "value");
  if (cached !== null) return JSON.parse(cached);
  const row = (await loadProduct(key)) ?? null;
  await store(cacheKey, row);
  return JSON.parse(JSON.stringify(row)); // the same as on a hit
}

// end
