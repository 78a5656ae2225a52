import assert from "node:assert/strict";
import { after, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

import { pool, runJob } from "../../database-locks/locks.mjs";

after(() => pool.end());

test("a primary that becomes read-only stops its job and starts no other", async () => {
  await assert.rejects(runJob(42, async (signal) => {
    await pool.query("ALTER SYSTEM SET default_transaction_read_only = on");
    await pool.query("SELECT pg_reload_conf()");
    await sleep(30_000, undefined, { signal }).catch(() => {});
  }), /read-only/);
  await assert.rejects(runJob(42, async () => {}), /connected to a standby/);
});
