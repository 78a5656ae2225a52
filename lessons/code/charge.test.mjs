import assert from "node:assert/strict";
import { test } from "node:test";

import { runSample } from "./program.mjs";

const { createPod } = await runSample("./why-a-distributed-lock/charge.mjs", /^charged invoice 42\ncharged invoice 42$/);

test("the mutex works within one pod", async (t) => {
  const debitBalance = t.mock.fn();
  const pod = createPod(new Map(), debitBalance);
  await Promise.all([pod.charge(42), pod.charge(42)]);
  assert.equal(debitBalance.mock.callCount(), 1);
});

test("a failed charge unlocks the mutex", async (t) => {
  const debitBalance = t.mock.fn(() => Promise.reject(new Error("declined")));
  const pod = createPod(new Map(), debitBalance);
  await assert.rejects(pod.charge(42), /declined/);
  await assert.rejects(pod.charge(42), /declined/);
  assert.equal(debitBalance.mock.callCount(), 2);
});
