// part setup
import { db, id } from "lockstep"; // replace with your own
import { createClient } from "redis";

// The URL must follow the primary. Cluster needs createCluster(), and
// Sentinel needs createSentinel(), which can run a command twice.
// If your TLS host requires SNI, set socket.servername.
// Limit (failover): if the connection to the old primary stays open,
// orders hang or are lost until you restart the process.
// Any other connection that goes silent has the same effect.
const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();
// end

// part pubsub
// Limit (non-string values): the worker gets a string, so send an ID.
// Limit (frozen Redis, outage): requests wait or fail; workers wait.
// Waiting requests can fill the heap, so limit their number.
/** @param {import("lockstep").Request} request */
export async function handle({ value }) {
  // Resolves to the number of subscribers that it was sent to.
  return redis.publish("orders", String(value));
}

// Limit (closed connection, outage, failed work, SIGTERM): the order
// is lost.
// Every subscriber gets every order, so two workers bill it twice.
// Channels ignore the database number, so name one per environment.
// If the database is too slow, orders pile up in memory.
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
