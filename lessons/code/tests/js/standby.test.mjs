import assert from "node:assert/strict";
import { after, test } from "node:test";

import { pool, transaction, tryWithLock } from "../../database-locks/locks.mjs";

after(() => pool.end());

test("a standby grants no advisory lock", async () => {
  await assert.rejects(tryWithLock(42, async () => {}), /connected to a standby/);
});

test("the pool keeps no connection that a standby has refused", async () => {
  await assert.rejects(transaction((tx) => tx.query("CREATE TABLE refused ()")), { code: "25006" });
  assert.equal(pool.totalCount, 0);
  await assert.rejects(tryWithLock(42, async () => {}));
  assert.equal(pool.totalCount, 0);
  await transaction((tx) => tx.query("SELECT 1"));
  assert.equal(pool.totalCount, 1);
});
