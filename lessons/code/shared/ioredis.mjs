import { Redis } from "ioredis";

/**
 * Returns a client that times out, and reconnects after a failover.
 * @param {{commandTimeout?: number, maxRetriesPerRequest?: number}}
 *   options
 */
export function connect(options = {}, url = process.env.REDIS_URL) {
  const client = new Redis(url ?? "redis://localhost:6379", {
    commandTimeout: 1000,
    socketTimeout: 3000, // replaces a connection that has gone silent
    reconnectOnError: (err) => err.message.includes("READONLY"),
    ...options,
  });
  return client.on("error", (err) => {
    console.error("Redis:", err.message);
    // If SELECT fails or times out, ioredis would lock in database 0.
    if (client.status === "connect") client.disconnect(true);
  });
}
