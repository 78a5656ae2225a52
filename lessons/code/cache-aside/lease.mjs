// Cache-aside with leases: a write revokes any fill in progress.

// part setup
import { randomUUID } from "node:crypto";
import { createClient } from "redis";

// Only the simulator has this module. Put your own queries in
// loadProduct and saveProduct, and delete the import.
import { db } from "lockstep";

const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();
// end

// part script

const TTL_SECONDS = 60;
const LEASE_SECONDS = 5; // longer than your slowest query

// Returns the cached value. On a miss, the first reader gets the lease.
const LOOKUP = `
local value = redis.call("get", KEYS[1])
if value then return value end
redis.call("set", KEYS[2], ARGV[1], "NX", "EX", ${LEASE_SECONDS})
return false`;

// Stores the value only if this reader still holds the lease.
const FILL = `
if redis.call("get", KEYS[2]) ~= ARGV[1] then return 0 end
redis.call("set", KEYS[1], ARGV[2], "EX", ${TTL_SECONDS})
redis.call("del", KEYS[2])
return 1`;

// end

// part handle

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
  // The hash tag in braces puts both keys in one Redis Cluster slot.
  const keys = [`product:{${key}}`, `lease:{${key}}`];
  if (op === "write") {
    await saveProduct(key, value);
    await redis.del(keys); // the value and the lease, atomically
    return;
  }
  const token = randomUUID();
  const cached = await redis.eval(LOOKUP, { keys, arguments: [token] });
  if (cached !== null) return JSON.parse(String(cached));
  const row = (await loadProduct(key)) ?? null;
  if (row === null) return null;
  await redis.eval(FILL, {
    keys,
    arguments: [token, JSON.stringify(row)],
  });
  return JSON.parse(JSON.stringify(row)); // the same as on a hit
}

// end
