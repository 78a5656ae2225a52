import assert from "node:assert/strict";
import { after, test } from "node:test";

import { pool, tryWithLock } from "./database-locks/locks.mjs";

after(() => pool.end());

test("a standby grants no advisory lock", async () => {
  await assert.rejects(tryWithLock(42, async () => {}), /connected to a standby/);
});
