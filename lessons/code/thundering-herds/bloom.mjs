import { createHash } from "node:crypto";
import { db } from "lockstep"; // replace with your own
import { createClient } from "redis";

const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();

const TTL_MS = 5000;
const JITTER_MS = 10000;
const ABSENT_MS = 2000;
const ROWS = 100;

// part filter
const HASHES = 7; // at most 8, because each takes 32 bits of SHA-256
const bits = new Uint8Array(Math.ceil(ROWS * 9.6));

/** @param {string} key */
function positions(key) {
  const hex = createHash("sha256").update(`${key}`).digest("hex");
  return Array.from({ length: HASHES }, (_, i) => {
    return parseInt(hex.slice(8 * i, 8 * i + 8), 16) % bits.length;
  });
}

// The IDs are 1 to 100. A real service reads them from its table,
// adds each new one, and packs eight bits into a byte.
for (let id = 1; id <= ROWS; id++) {
  for (const position of positions(String(id))) bits[position] = 1;
}

/** @param {string} key */
const mayExist = (key) => positions(key).every((i) => bits[i]);
// end

// Draw a new TTL for every SET.
const ttl = () => TTL_MS + Math.floor(Math.random() * JITTER_MS);

/** @param {import("lockstep").Request} request */
export async function handle({ key }) {
  if (!mayExist(key)) return null;

  const name = `product:${key}`;
  const hit = await redis.get(name);
  if (hit !== null) return JSON.parse(hit);

  const row = await db.get(key);
  if (row === null) {
    // GET returns this as the string "null", which is a hit.
    await redis.set(name, "null", { PX: ABSENT_MS, NX: true });
    return null;
  }
  await redis.set(name, JSON.stringify(row.value), { PX: ttl() });
  return row.value;
}
