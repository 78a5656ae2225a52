// part setup
import { db, id } from "lockstep"; // replace with your own
import { createClient } from "redis";

const MIN_IDLE_MS = 500; // in production, well above the slowest job

const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();
// end

// part produce
/** @param {import("lockstep").Request} request */
export async function handle({ value }) {
  return redis.xAdd("orders", "*", { order: String(value) });
}
// end

// part apply
/** @param {string} order */
async function apply(order) {
  await db.insert(order);
}
// end

// part consume
async function consume() {
  // A blocking read holds up its connection, so open a second one.
  const worker = redis.duplicate().on("error", console.error);
  await worker.connect();
  await worker
    .xGroupCreate("orders", "billing", "0", { MKSTREAM: true })
    .catch((error) => {
      if (!error.message.startsWith("BUSYGROUP")) throw error;
    });
  for (let cursor = "0-0"; ; ) {
    // Take over an abandoned entry, or else wait for a new one.
    const idle = await worker.xAutoClaim(
      "orders", "billing", id, MIN_IDLE_MS, cursor, { COUNT: 1 });
    cursor = idle.nextId;
    /** @type {any} node-redis does not type this reply */
    const fresh = idle.messages[0] ? null : await worker.xReadGroup(
      "billing", id, { key: "orders", id: ">" },
      { COUNT: 1, BLOCK: 200 });
    const entry = idle.messages[0] ?? fresh?.[0].messages[0];
    if (!entry) continue;
    await apply(entry.message.order);
    await worker.xAck("orders", "billing", entry.id);
  }
}
// end

// A accepts the orders, and the other clients are workers.
if (id !== "A") consume();
