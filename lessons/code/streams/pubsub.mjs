// part setup
import { db, id } from "lockstep"; // replace with your own
import { createClient } from "redis";

const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();
// end

// part pubsub
/** @param {import("lockstep").Request} request */
export async function handle({ value }) {
  // Resolves to the number of subscribers that it was sent to.
  return redis.publish("orders", String(value));
}

async function consume() {
  const worker = redis.duplicate().on("error", console.error);
  await worker.connect();
  await worker.subscribe("orders", (order) => {
    db.insert(order).catch(console.error);
  });
}
// end

// A accepts the orders, and the other clients are workers.
if (id !== "A") consume();
