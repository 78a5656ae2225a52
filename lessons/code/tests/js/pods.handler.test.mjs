import assert from "node:assert/strict";
import { test } from "node:test";

import { startPods } from "./pods.mjs";

const file = "tests/js/pods-example.mjs";

test("each pod has its own id and module state", async (t) => {
  const { pods: [a, b] } = await startPods(t, file);
  assert.deepEqual([await a.handle("call"), await a.handle("call"), await b.handle("call")], ["A 1", "A 2", "B 1"]);
});

test("a paused pod continues with its old result, and a crashed one never", async (t) => {
  const { pods: [a, b], table, redis } = await startPods(t, file, { rows: { 42: 100, 43: 1 } });
  const paused = [a.pauseAfter("db.get"), b.pauseAfter("db.get")];
  const read = a.handle("read", "42");
  b.handle("read", "43");
  const [resumeA, resumeB] = await Promise.all(paused);
  assert.deepEqual(await table.set("42", 99), { value: 99, version: 2 });
  b.crash();
  resumeB();
  resumeA();
  assert.equal(await read, 100);
  assert.deepEqual(await redis.mGet(["42", "43"]), ["100", null]);
  assert.equal(table.queries, 3);
});
