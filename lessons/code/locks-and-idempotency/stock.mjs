// Prevents overselling with compare-and-set instead of a lock.

// part setup

import { WatchError, createClientPool } from "redis";

// WATCH applies to a connection, so each sale borrows its own.
// If a failover leaves this connection on a replica, writes fail with
// READONLY until you reconnect or restart the process.
export const pool = createClientPool({ url: process.env.REDIS_URL });
pool.on("error", (err) => console.error("Redis:", err.message));
await pool.connect();

// end

// part compare-and-set

export class SoldOutError extends Error {}
export class ConflictError extends Error {}

// Sells one item without a lock. Retry after a ConflictError.
// After a connection error, the item may have been sold.
// Limit (frozen Redis, outage): a sale waits until Redis answers.
export async function sell(pool, key) {
  await pool.execute(async (client) => {
    await client.watch(key);
    const stock = Number(await client.get(key));
    if (!(stock > 0)) {
      await client.unwatch();
      throw new SoldOutError("sold out");
    }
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
