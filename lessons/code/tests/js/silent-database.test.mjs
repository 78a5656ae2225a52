import assert from "node:assert/strict";
import { once } from "node:events";
import { after, test } from "node:test";

import { pool, runJob } from "../../database-locks/locks.mjs";

after(() => pool.end());

test("a job whose connection goes silent fails and frees its place in the pool", { timeout: 60_000 }, async (t) => {
  let socket;
  pool.once("connect", (client) => (socket = client.connection.stream));
  t.after(() => socket.destroy());
  await assert.rejects(runJob(42, async (signal) => {
    socket.pause();
    await once(signal, "abort");
  }), /Query read timeout/);
  assert.ok(socket.destroyed);
  assert.equal(pool.totalCount, 0);
  assert.equal(await runJob(43, async () => {}), true);
});
