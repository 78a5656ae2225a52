// Locks in PostgreSQL that end with their transaction. Create:
//
//   CREATE TABLE invoices (id int PRIMARY KEY, paid boolean NOT NULL);
//   CREATE TABLE stock (id int PRIMARY KEY, quantity int NOT NULL);
//   CREATE TABLE orders (id serial, item int, quantity int);
//   INSERT INTO invoices (id, paid) VALUES (42, false);
//   INSERT INTO stock (id, quantity) VALUES (7, 3);

// part setup

import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";

export const pool = new pg.Pool({
  connectionString: process.env.DATABASE_URL,
  connectionTimeoutMillis: 10_000, // also for a free connection
});
/** @param {Error} err */
const report = (err) => console.error("PostgreSQL:", err.message);
pool.on("error", report);
// Without a listener, a session that times out crashes the process.
pool.on("connect", (client) => client.on("error", report));

/**
 * @typedef {object} Tx
 * @property {(sql: string | pg.QueryConfig, values?: unknown[]) =>
 *   Promise<pg.QueryResult>} query
 */

/**
 * Runs work in a transaction. Use tx for every query, never pool.
 * @template T
 * @param {(tx: Tx) => Promise<T>} work
 */
export async function transaction(work) {
  const client = await pool.connect();
  // If one branch of a Promise.all fails, the others keep running.
  // Refuse their queries, which would commit after the ROLLBACK.
  let ended = false;
  /** @type {Tx["query"]} */
  const query = async (sql, values) => {
    if (ended) throw new Error("the transaction has ended");
    return client.query(sql, values);
  };
  let failed = false;
  try {
    await client.query(`BEGIN;
      SET LOCAL lock_timeout = '10s';
      SET LOCAL idle_in_transaction_session_timeout = '5s'`);
    const result = await work({ query });
    ended = true;
    // If work caught an SQL error, COMMIT rolls back without an error.
    const { command } = await client.query("COMMIT");
    if (command !== "COMMIT") throw new Error("work was rolled back");
    return result;
  } catch (err) {
    ended = failed = true;
    const rollback = { text: "ROLLBACK", query_timeout: 5000 };
    await client.query(rollback).catch(report);
    throw err;
  } finally {
    // Close the connection after an error, as pool.query() does.
    // Otherwise a failover can leave the pool on a read-only standby.
    client.release(failed);
  }
}

// end

// part row-lock

/**
 * Charges an invoice once, and returns whether this call did.
 * @param {number} id
 * @param {(tx: Tx) => Promise<unknown>} debit
 */
export function charge(id, debit) {
  return transaction(async (tx) => {
    const { rows } = await tx.query(
      "SELECT paid FROM invoices WHERE id = $1 FOR UPDATE", [id]);
    if (rows.length === 0) throw new Error(`no invoice ${id}`);
    if (rows[0].paid) return false;
    await debit(tx);
    await tx.query(
      "UPDATE invoices SET paid = true WHERE id = $1", [id]);
    return true;
  });
}

// end

// part advisory

/**
 * Runs work unless the lock is held, and returns whether it ran.
 * @param {number} key
 * @param {(tx: Tx) => Promise<unknown>} work
 */
export function tryWithLock(key, work) {
  return transaction(async (tx) => {
    // A stricter level could miss what the previous holder wrote.
    await tx.query("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
    const { rows } = await tx.query(
      `SELECT pg_try_advisory_xact_lock($1) AS locked,
        current_setting('transaction_read_only')::bool AS standby`,
      [key]);
    // A read-only server has its own locks, which exclude nobody.
    if (rows[0].standby) throw new Error("connected to a standby");
    if (rows[0].locked === null) throw new Error("the key is missing");
    if (!rows[0].locked) return false;
    // The work may spend longer than 5 s outside SQL.
    await tx.query("SET LOCAL idle_in_transaction_session_timeout = 0");
    await work(tx);
    return true;
  });
}

// end

// part heartbeat

/**
 * Runs a job that uses other connections, unless the lock is held.
 * A failed heartbeat aborts the signal, and the job must then return.
 * @param {number} key
 * @param {(signal: AbortSignal) => Promise<unknown>} job
 */
export function runJob(key, job) {
  return tryWithLock(key, async (tx) => {
    await tx.query(
      "SET LOCAL idle_in_transaction_session_timeout = '10s'");
    const stop = new AbortController();
    const { signal } = stop;
    const heartbeat = beat(tx, signal).catch((err) => stop.abort(err));
    try {
      await job(signal);
      signal.throwIfAborted();
    } finally {
      stop.abort();
      await heartbeat;
    }
  });
}

// end

/**
 * Queries every second, until that fails or the signal aborts.
 * @param {Tx} tx
 * @param {AbortSignal} signal
 */
async function beat(tx, signal) {
  const text = `SELECT current_setting(
    'default_transaction_read_only')::bool AS demoted`;
  const query = { text, query_timeout: 5000 };
  for (;;) {
    await sleep(1000, undefined, { signal });
    const { rows } = await tx.query(query);
    if (rows[0].demoted) throw new Error("the server is read-only");
  }
}

// part conditional

/**
 * Sells one item, and returns false if it is sold out or unknown.
 * @param {number} id
 */
export async function sell(id) {
  const { rowCount } = await pool.query(
    `UPDATE stock SET quantity = quantity - 1
      WHERE id = $1 AND quantity > 0`, [id]);
  return rowCount === 1;
}

// end

// part order

/**
 * Sells n of an item and records the order. Returns false if too few
 * are left, or if the item is unknown.
 * @param {number} item
 * @param {number} n
 */
export async function placeOrder(item, n) {
  if (!(n > 0)) throw new Error(`n must be positive, not ${n}`);
  return transaction(async (tx) => {
    const { rowCount } = await tx.query(
      `UPDATE stock SET quantity = quantity - $2
        WHERE id = $1 AND quantity >= $2`, [item, n]);
    if (rowCount === 0) return false; // too few are left
    // Replace this with your own order, and keep it on tx.
    await tx.query(
      "INSERT INTO orders (item, quantity) VALUES ($1, $2)", [item, n]);
    return true;
  });
}

// end
