import assert from "node:assert/strict";
import { test } from "node:test";

import { startPods } from "./pods.mjs";
import { until } from "../../servers.mjs";

const options = { pods: 4, rows: { 42: 100 }, queryMs: 200 };

/**
 * Sends three concurrent reads to each pod.
 * @param {Awaited<ReturnType<typeof startPods>>["pods"]} pods
 */
const burst = (pods) => Promise.all([...pods, ...pods, ...pods].map((pod) => pod.handle("read", "42")));

for (const [name, queries] of Object.entries({ none: 12, promise: 4, lock: 1, soft: 1, xfetch: 12 })) {
  test(`${name}: 12 reads of an empty cache make ${queries} queries`, async (t) => {
    const { pods, table, redis } = await startPods(t, `cache-stampede/${name}.mjs`, options);
    assert.deepEqual(await burst(pods), Array(12).fill(100));
    assert.equal(await pods[0].handle("read", "42"), 100);
    assert.equal(table.queries, queries);
    assert.ok((await redis.ttl("product:42")) > 0);
    assert.equal(await pods[0].handle("read", "absent"), null);
  });
}

test("lock: a pod that pauses after a miss does not query again", async (t) => {
  const { pods: [a, b], table, redis } = await startPods(t, "cache-stampede/lock.mjs", options);
  const paused = b.pauseAfter("get");
  const late = b.handle("read", "42");
  const resume = await paused;
  await a.handle("read", "42");
  resume();
  assert.equal(await late, 100);
  assert.equal(table.queries, 1);
  assert.equal(await redis.exists("lock:product:42"), 0);
});

test("lock: another pod rebuilds after the holder crashes", async (t) => {
  const { pods: [a, b], table } = await startPods(t, "cache-stampede/lock.mjs", options);
  const paused = a.pauseAfter("db.get");
  a.handle("read", "42");
  await paused;
  a.crash();
  assert.equal(await b.handle("read", "42"), 100);
  assert.equal(table.queries, 2);
});

test("soft: the old value is served during one refresh", { timeout: 20_000 }, async (t) => {
  const { pods, table, redis } = await startPods(t, "cache-stampede/soft.mjs", options);
  await redis.set("product:42", JSON.stringify({ value: 99, freshUntil: Date.now() - 1 }));
  assert.deepEqual(await burst(pods), Array(12).fill(99));
  await until(async () => (await pods[0].handle("read", "42")) === 100);
  assert.equal(table.queries, 1);
});

test("xfetch: the same draw rebuilds only near the expiry", async (t) => {
  const { pods: [a], redis } = await startPods(t, "cache-stampede/xfetch.mjs", options);
  t.mock.method(Math, "random", () => Math.exp(-50)); // a head start of 10 s
  await redis.set("product:42", "99", { EX: 20 });
  assert.equal(await a.handle("read", "42"), 99);
  await redis.expire("product:42", 9);
  assert.equal(await a.handle("read", "42"), 100);
});

test("xfetch: a failed early refresh returns the cached value", async (t) => {
  const { pods: [a], table, redis } = await startPods(t, "cache-stampede/xfetch.mjs", options);
  t.mock.method(Math, "random", () => Math.exp(-500)); // a head start of 100 s
  t.mock.method(table, "get", () => Promise.reject(new Error("table is down")));
  const logged = t.mock.method(console, "error", () => {});
  await assert.rejects(async () => a.handle("read", "42"), /table is down/);
  await redis.set("product:42", "99", { EX: 60 });
  assert.equal(await a.handle("read", "42"), 99);
  assert.equal(logged.mock.callCount(), 1);
});
