// part setup
import { createClient } from "redis";

// Only the simulator has this module. Put your own effect in apply, and
// delete the import.
import { db, id } from "lockstep";

const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();
// end

// part pubsub
/**
 * Sends an order's ID to the workers, as in handle({ value: 42 }).
 * @param {{value: string | number}} request
 */
export async function handle({ value }) {
  if (typeof value !== "string" && !Number.isFinite(value)) {
    throw new TypeError("value must be an order ID (string or number)");
  }
  // Resolves to the number of subscribers that it was sent to.
  return redis.publish("orders", String(value));
}

// Replace this with your own effect.
/** @param {string} order the order's ID */
async function apply(order) {
  await db.insert(order);
}

export async function consume() {
  const worker = redis.duplicate().on("error", console.error);
  await worker.connect();
  await worker.subscribe("orders", (order) => {
    apply(order).catch(console.error);
  });
}
// end

// In the simulator, `id` names the client, and all but A are workers.
// Delete this line, and call consume() once in each worker process.
if (id !== "A") consume();
