import assert from "node:assert/strict";
import { mock, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

import { startPods } from "./pods.mjs";

// The limiters fail open after 100 ms, which a busy machine can exceed.
const realTimeout = setTimeout;
mock.method(globalThis, "setTimeout", (callback, ms, ...args) => realTimeout(callback, ms === 100 ? 5000 : ms, ...args));

const start = (t, name) => startPods(t, `rate-limiting/${name}.mjs`, { pods: 3 });

/** Sends concurrent calls through the pods in turn, and counts the admitted ones. */
async function admitted(pods, calls, user = "mei") {
  const statuses = await Promise.all(Array.from({ length: calls }, (_, i) => pods[i % pods.length].handle("call", user)));
  return statuses.filter((status) => status === 200).length;
}

/** Waits until the clock is `offset` ms past a whole second. */
const untilOffset = (offset) => sleep((1000 + offset - (Date.now() % 1000)) % 1000);

/** Repeats an experiment until it has the timing it needs, so that a busy machine cannot fail it. */
async function withTiming(experiment) {
  for (let attempt = 0; attempt < 20; attempt++) {
    if (await experiment(`user-${attempt}`)) return;
  }
  assert.fail("the machine is too busy to send a burst in time");
}

test("a crash after INCR blocks the user for good", async (t) => {
  const { pods: [a, b], redis } = await start(t, "counter");
  const paused = a.pauseAfter("incr");
  a.handle("call", "mei");
  await paused;
  a.crash();
  assert.equal(await admitted([b], 20), 9);
  assert.equal(await redis.ttl("rate:mei"), -1);
});

test("a crash after EXEC leaves a counter that expires", async (t) => {
  const { pods: [a, b], redis } = await start(t, "atomic");
  const paused = a.pauseAfter("exec");
  a.handle("call", "mei");
  await paused;
  a.crash();
  await sleep(1100);
  assert.equal(await redis.exists("rate:mei"), 0);
  assert.equal(await admitted([b], 10), 10);
});

// Each limiter gets 30 calls late in one second, and 30 more early in the next.
for (const [name, least, most] of [
  ["atomic", 0, 0],
  ["fixed-window", 10, 10],
  ["sliding-log", 0, 0],
  ["sliding-counter", 1, 4],
  ["token-bucket", 1, 9],
]) {
  test(`${name} admits ${least} to ${most} more calls after a boundary`, async (t) => {
    const { pods, redis, table } = await start(t, name);
    await admitted(pods, 3, "warm-up");
    await withTiming(async (user) => {
      await untilOffset(700);
      const began = Date.now();
      const boundary = began - (began % 1000) + 1000;
      const queries = table.queries;
      const before = await admitted(pods, 30, user);
      if (began < boundary - 400 || Date.now() >= Math.min(boundary, began + 95)) return false;
      await sleep(boundary + 150 - Date.now());
      const after = await admitted(pods, 30, user);
      if (Date.now() >= boundary + 490) return false;
      assert.equal(before, 10);
      assert.ok(after >= least && after <= most, `${after} were admitted`);
      assert.equal(table.queries - queries, before + after);
      return true;
    });
    for (const key of await redis.keys("*")) assert.notEqual(await redis.ttl(key), -1, key);
  });
}

test("the log admits a user again after a second, and counts users separately", async (t) => {
  const { pods } = await start(t, "sliding-log");
  assert.deepEqual([await admitted(pods, 10), await admitted(pods, 10, "ali")], [10, 10]);
  await sleep(1100);
  assert.equal(await admitted(pods, 10), 10);
});

test("Redis truncates a script's number, and DECR creates a key without a TTL", async (t) => {
  const { redis } = await start(t, "sliding-counter");
  assert.equal(await redis.eval("return 42 * 45 / 60 + 18"), 49);
  assert.deepEqual([await redis.decr("expired"), await redis.ttl("expired")], [-1, -1]);
});
