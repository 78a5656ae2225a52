import assert from "node:assert/strict";
import { after, test } from "node:test";

import { charge, placeOrder, pool, sell, tryWithLock } from "../../database-locks/locks.mjs";

after(() => pool.end());

const debit = (invoice) => (tx) => tx.query("INSERT INTO debits VALUES ($1)", [invoice]);
const debits = async (invoice) => (await pool.query("SELECT FROM debits WHERE invoice = $1", [invoice])).rowCount;
const successes = async (call) => (await Promise.all(Array.from({ length: 8 }, call))).filter(Boolean).length;

test("concurrent calls charge an invoice once", async () => {
  assert.equal(await successes(() => charge(1, debit(1))), 1);
  assert.equal(await debits(1), 1);
});

test("a stale holder's write fails with its session", async () => {
  let byB;
  await assert.rejects(
    charge(2, async (tx) => {
      await debit(2)(tx);
      await tx.query("SET LOCAL idle_in_transaction_session_timeout = '100ms'");
      byB = await charge(2, debit(2)); // waits for A's session to end
    }),
  );
  assert.equal(byB, true);
  assert.equal(await debits(2), 1);
});

test("an error rolls back and releases the row", async () => {
  await assert.rejects(charge(3, () => Promise.reject(new Error("declined"))), /declined/);
  assert.equal(await charge(3, debit(3)), true);
  await assert.rejects(charge(4, debit(4)), /no invoice 4/);
});

test("an advisory lock lasts for its transaction", async () => {
  for (let round = 0; round < 2; round++) {
    const ran = await tryWithLock(42, async () => assert.equal(await tryWithLock(42, async () => {}), false));
    assert.equal(ran, true);
  }
});

test("work that catches an SQL error is not reported as committed", async () => {
  await assert.rejects(tryWithLock(43, (tx) => tx.query("SELECT 1 / 0").catch(() => {})), /rolled back/);
});

test("a conditional update never oversells", async () => {
  assert.equal(await successes(() => sell(7)), 3);
});

test("every item is either in stock or in one order", async () => {
  const sql = "SELECT quantity AS stock, (SELECT sum(quantity)::int FROM orders) AS ordered FROM stock WHERE id = 8";
  for (const n of [-1, 0, undefined]) await assert.rejects(placeOrder(8, n), /must be positive/);
  await assert.rejects(placeOrder(8, 0.5), /integer/);
  await assert.rejects(placeOrder(8, 5), /check constraint/);
  assert.equal(await placeOrder(9, 1), false);
  assert.equal(await successes(() => placeOrder(8, 3)), 3);
  assert.deepEqual((await pool.query(sql)).rows, [{ stock: 1, ordered: 9 }]);
  assert.equal(await successes(() => placeOrder(8, 1)), 1);
  assert.deepEqual((await pool.query(sql)).rows, [{ stock: 0, ordered: 10 }]);
});

test("a missing key is not reported as a held lock", async () => {
  await assert.rejects(tryWithLock(undefined, async () => {}), /key is missing/);
});

test("a branch that outlives the rollback cannot write", async () => {
  let resume, late;
  const paused = new Promise((resolve) => (resume = resolve));
  const work = (tx) => {
    late = paused.then(() => debit(5)(tx));
    return Promise.all([late, Promise.reject(new Error("declined"))]);
  };
  await assert.rejects(tryWithLock(44, work), /declined/);
  resume();
  await assert.rejects(late, /has ended/);
  assert.equal(await debits(5), 0);
});
