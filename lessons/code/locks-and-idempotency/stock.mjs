// Prevents overselling with compare-and-set instead of a lock.

// part setup

import { WatchError, createClientPool } from "redis";

// WATCH applies to a connection, so each sale borrows its own.
export const pool = createClientPool({
  url: process.env.REDIS_URL,
  // A queued EXEC would run on a new connection, without its WATCH.
  disableOfflineQueue: true,
});
pool.on("error", (err) => console.error("Redis:", err.message));
await pool.connect();

// end

export class SoldOutError extends Error {}
export class ConflictError extends Error {}

// part compare-and-set

// Sells one item without a lock. Retry after a ConflictError.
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
