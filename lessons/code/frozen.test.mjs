import assert from "node:assert/strict";
import { test } from "node:test";

import { runSample } from "./program.mjs";

const first = await runSample("./the-first-lock/lock.mjs");
const lease = await runSample("./how-long/two.mjs");
const replicated = await runSample("./one-node-is-not-enough/wait.mjs");
const hour = 3_600_000;

test("every call with a timeout gives up on a frozen server", async (t) => {
  t.mock.method(console, "error", () => {});
  const held = await lease.acquire(lease.client, "lock:held", { ttl: hour, wait: 0 });
  const pid = Number((await first.client.info("server")).match(/process_id:(\d+)/)[1]);
  process.kill(pid, "SIGSTOP");
  try {
    const [result] = await Promise.all([
      lease.withLease(lease.client, held, () => "result"),
      assert.rejects(first.acquireWithRetry(first.client, "lock:2", hour, AbortSignal.timeout(100)), /timed out/),
      assert.rejects(lease.acquire(lease.client, "lock:4", { ttl: hour, wait: 100 }), /timed out/),
      assert.rejects(replicated.acquire(replicated.client, "lock:6", hour, 100), /timed out/),
    ]);
    assert.equal(result, "result");
  } finally {
    process.kill(pid, "SIGCONT");
  }
  assert.equal(await lease.client.get("lock:4"), null, "the late SET is released");
});
