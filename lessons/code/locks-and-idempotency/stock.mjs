// Prevents overselling with compare-and-set instead of a lock.

// part setup

import { WatchError, createClientPool } from "redis";

// WATCH applies to a connection, so each sale borrows its own.
// A burst opens up to 100 in each process, so check maxclients.
// Those connections can stay open after the burst.
// The URL must follow the primary. With Sentinel or Redis Cluster,
// you must find the primary of the key yourself.
// If your TLS host requires SNI, set socket.servername.
// Limit (failover): if the connection to the old primary stays open,
// commands fail or hang until you restart the process.
// Any other connection that goes silent has the same effect.
// If the old primary stays writable, both servers accept the calls.
export const pool = createClientPool({
  url: process.env.REDIS_URL,
  // A queued EXEC would run on a new connection, without its WATCH.
  disableOfflineQueue: true,
});
pool.on("error", (err) => console.error("Redis:", err.message));
await pool.connect();

// end

// part compare-and-set

export class SoldOutError extends Error {}
export class ConflictError extends Error {}

// Sells one item without a lock. Retry after a ConflictError.
// A failover or a restart can undo sales, which are then made again.
// After a timeout or a connection error, the item may have been sold.
// Limit (frozen Redis, outage): a sale waits for Redis, or fails.
export async function sell(pool, key) {
  await pool.execute(async (client) => {
    await client.watch(key);
    const stock = Number((await client.get(key)) ?? NaN);
    if (!(stock > 0)) {
      await client.unwatch();
      if (isNaN(stock)) throw new Error(`${key} holds no count`);
      throw new SoldOutError("sold out");
    }
    // Older versions of node-redis queue a MULTI even while offline.
    if (!client.isReady) throw new Error("the connection closed");
    try {
      // EXEC fails if the key has changed since WATCH.
      const keep = { KEEPTTL: true };
      await client.multi().set(key, stock - 1, keep).exec();
    } catch (err) {
      if (!(err instanceof WatchError)) throw err;
      throw new ConflictError("the stock changed after it was read");
    }
  });
}

// end
