// The sample solution of lesson 13's exercise, as a learner downloads it.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { createClient } from "redis";

const [source] = (await readFile("exercises/module/solution.mjs", "utf8")).split("// End of lock.mjs");
const { withLock } = await import(`data:text/javascript,${encodeURIComponent(source)}`);
const redis = await createClient({ url: process.env.REDIS_URL }).connect();
after(() => redis.destroy());

const hour = { ttl: 3_600_000 };

test("callers take turns, with increasing tokens", async () => {
  const log = [];
  await Promise.all([1, 2, 3].map(() => withLock(redis, "turns", async ({ fence }) => {
    log.push(fence);
    await sleep(20);
    log.push(fence);
  }, hour)));
  assert.deepEqual(log, [1, 1, 2, 2, 3, 3]);
  assert.equal(await redis.exists("lock:{turns}"), 0);
});

test("the lock outlasts its TTL, and refuses a rival", async () => {
  await withLock(redis, "long", async ({ signal }) => {
    await assert.rejects(withLock(redis, "long", assert.fail, { wait: 4000 }), /busy/);
    assert.equal(signal.aborted, false);
  });
});

test("a lost lock aborts the task, and the next holder's key is spared", async () => {
  await withLock(redis, "lost", async ({ signal }) => {
    await redis.set("lock:{lost}", "next");
    await once(signal, "abort");
  }, { ttl: 1000 });
  assert.deepEqual([await redis.get("lock:{lost}"), await redis.ttl("lock:{lost}")], ["next", -1]);
});

test("a Redis that stops replying aborts the task", async () => {
  await withLock(redis, "frozen", async ({ signal }) => {
    await redis.clientPause(3000, "ALL");
    await once(signal, "abort");
  }, { ttl: 1000 });
});

test("a task that throws releases the lock", async () => {
  await assert.rejects(withLock(redis, "throws", () => Promise.reject(new Error("failed")), hour), /failed/);
  assert.equal(await redis.exists("lock:{throws}"), 0);
});

test("the tokens repeat once Redis has lost the counter, as the file warns", async () => {
  const next = () => withLock(redis, "repeat", async ({ fence }) => fence, hour);
  const first = await next();
  await redis.flushDb();
  assert.equal(await next(), first);
});
