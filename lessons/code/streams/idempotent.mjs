// part setup
import { db, id, sleep } from "lockstep"; // replace with your own
import { createClient } from "redis";

const MIN_IDLE_MS = 500; // in production, well above the slowest job
const MAX_DELIVERIES = 5;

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
  // Commits the effect and the order ID together, or neither.
  await db.insert(order, { unique: order });
}
// end

// A blocking read holds up its connection, so open a second one.
const worker = redis.duplicate().on("error", console.error);

// part deliver
/** @param {{id: string, message: Record<string, string>}} entry */
async function deliver({ id, message }) {
  try {
    await apply(message.order);
  } catch (error) {
    console.error(`entry ${id} failed:`, error);
    const [pending] = await worker.xPendingRange(
      "orders", "billing", id, id, 1);
    // Leave the entry pending, so that it is claimed again.
    if (!pending || pending.deliveriesCounter < MAX_DELIVERIES) return;
    const moved = await worker.xAdd("orders:dead", "*", message)
      .catch(console.error); // a full Redis must not block other orders
    if (!moved) return;
  }
  await worker.xAck("orders", "billing", id);
}
// end

// part consume
async function poll() {
  await worker
    .xGroupCreate("orders", "billing", "0", { MKSTREAM: true })
    .catch((error) => {
      // A full Redis replies OOM even if the group exists.
      if (!/^(BUSYGROUP|OOM)/.test(error.message)) throw error;
    });
  for (let cursor = "0-0"; ; ) {
    // Alternate, so that failing entries cannot starve the new ones.
    const idle = await worker.xAutoClaim(
      "orders", "billing", id, MIN_IDLE_MS, cursor, { COUNT: 1 });
    cursor = idle.nextId;
    const [abandoned] = idle.messages;
    if (abandoned) await deliver(abandoned);
    /** @type {any} node-redis does not type this reply */
    const fresh = await worker.xReadGroup(
      "billing", id, { key: "orders", id: ">" },
      { COUNT: 1, BLOCK: abandoned ? undefined : 200 });
    if (fresh) await deliver(fresh[0].messages[0]);
  }
}

// Call this once in each worker process.
async function consume() {
  await worker.connect();
  for (;;) {
    // After a Redis error, start over: the group may be gone too.
    await poll().catch(console.error);
    await sleep(1000);
  }
}
// end

// A accepts the orders, and the other clients are workers.
if (id !== "A") consume();
