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

/**
 * @param {string} key
 * @returns {Promise<{value: unknown, freshUntil: number} | null>}
 */
async function read(key) {
  return JSON.parse((await redis.get(`product:${key}`)) ?? "null");
}
// end

// part refresh
const FRESH_MS = 60_000;
const TTL_SECONDS = 600; // well beyond the time that a value is fresh
const LOCK_TTL_MS = 1000; // a few times as long as a rebuild

// Replace this with your own query.
/**
 * Returns the row, such as pg's rows[0], or undefined if it is absent.
 * @param {string} key
 */
const loadProduct = async (key) => (await db.get(key))?.value;

/** @param {string} key */
async function refresh(key) {
  const lock = `lock:product:${key}`;
  const token = randomUUID();
  const options = { NX: true, PX: LOCK_TTL_MS };
  if (!(await redis.set(lock, token, options))) return;
  try {
    const entry = await read(key);
    if (entry && Date.now() < entry.freshUntil) return;
    const value = (await loadProduct(key)) ?? null;
    const freshUntil = Date.now() + FRESH_MS;
    const json = JSON.stringify({ value, freshUntil });
    await redis.set(`product:${key}`, json, { EX: TTL_SECONDS });
  } finally {
    await redis.eval(RELEASE, { keys: [lock], arguments: [token] });
  }
}

// end

// part handle

const RETRY_MS = 50;
const MAX_ATTEMPTS = 100;

/**
 * Returns the product whose ID is `key`, or null if there is none.
 * @param {{key: string}} request
 */
export async function handle({ key }) {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const entry = await read(key);
    if (!entry || Date.now() >= entry.freshUntil) {
      refresh(key).catch(console.error); // not awaited
    }
    if (entry) return entry.value;
    await sleep(RETRY_MS); // only an empty cache makes a request wait
  }
  throw new Error(`timed out waiting for product ${key}`);
}
// end
