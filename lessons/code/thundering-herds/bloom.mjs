import { createHash } from "node:crypto";
import { db } from "lockstep"; // replace with your own
import { createClient } from "redis";

// The URL must follow the primary. Cluster needs createCluster(), and
// Sentinel needs createSentinel(), which can run a command twice.
// If your TLS host requires SNI, set socket.servername.
// Limit (full URL): if SELECT fails on a reconnect, queued commands run
// in database 0. Use that database, or set disableOfflineQueue.
// Limit (failover): if the connection to the old primary stays open,
// commands fail or hang until you restart the process.
// Any other connection that goes silent has the same effect.
// If the old primary stays writable, its pods use a separate cache.
const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();

const TTL_MS = 5000;
const JITTER_MS = 10000;
const ABSENT_MS = 2000;
const ROWS = 100;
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
// Each process has its own filter. Until it adds a new ID, it answers
// null for that row, so announce each insert to every process.
for (let id = 1; id <= ROWS; id++) {
  for (const position of positions(String(id))) bits[position] = 1;
}

// Draw a new TTL for every SET.
const ttl = () => TTL_MS + Math.floor(Math.random() * JITTER_MS);

// Nothing here handles writes: an old value stays until it expires.
// Values must survive JSON: a Date comes back as a string.
// Normalize the key first: the filter knows "2", but not "02".
// Concurrent misses for one key each run the query.
// Limit (frozen Redis, outage, full Redis): requests wait or fail.
// Waiting requests can fill the heap, so limit their number.
// Add timeouts, and decide what to do without the cache.
/** @param {import("lockstep").Request} request */
export async function handle({ key }) {
  if (!positions(key).every((position) => bits[position])) return null;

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
