import assert from "node:assert/strict";
import { after, test } from "node:test";

import { pool, transaction, tryWithLock } from "../../database-locks/locks.mjs";

after(() => pool.end());

test("work under an advisory lock does not use the snapshot of the locking statement", async () => {
  /** @param {string} want @returns {Parameters<typeof tryWithLock>[1]} */
  const expectLevel = (want) => async (tx) =>
    assert.equal((await tx.query("SHOW transaction_isolation")).rows[0].transaction_isolation, want);
  await transaction(expectLevel("repeatable read"));
  assert.equal(await tryWithLock(42, expectLevel("read committed")), true);
});
