// part setup
import { randomUUID } from "node:crypto";
import { createClient } from "redis";

// Only the simulator has this module. Put your own query in
// loadProduct, and replace the import with:
//   import { setTimeout as sleep } from "node:timers/promises";
import { db, sleep } from "lockstep";

const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();

const RELEASE = `
  if redis.call("GET", KEYS[1]) == ARGV[1] then
    return redis.call("DEL", KEYS[1])
  end
  return 0`;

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
const LOCK_TTL_MS = 1000; // a few times as long as a rebuild
const RETRY_MS = 50;
const MAX_ATTEMPTS = 100;

/**
 * Returns the product whose ID is `key`, or null if there is none.
 * @param {{key: string}} request
 */
export async function handle({ key }) {
  const lock = `lock:product:${key}`;
  const token = randomUUID();
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const hit = await redis.get(`product:${key}`);
    if (hit !== null) return JSON.parse(hit);
    if (await redis.set(lock, token, { NX: true, PX: LOCK_TTL_MS })) {
      try {
        // The previous holder may have just filled the cache.
        const filled = await redis.get(`product:${key}`);
        return JSON.parse(filled ?? (await rebuild(key)));
      } finally {
        await redis
          .eval(RELEASE, { keys: [lock], arguments: [token] })
          .catch(console.error);
      }
    }
    await sleep(RETRY_MS);
  }
  throw new Error(`timed out waiting for product ${key}`);
}
// end
