import assert from "node:assert/strict";
import { test } from "node:test";

import { startPods } from "./pods.mjs";

const start = (t, name) => startPods(t, `write-through/${name}.mjs`, { rows: { 42: 100 } });

for (const { name, slow, evict = false, want } of [
  { name: "set", slow: "write", want: 99 },
  { name: "set", slow: "read", want: 100 },
  { name: "versioned", slow: "write", want: 98 },
  { name: "versioned", slow: "read", want: 98 },
  { name: "versioned", slow: "write", evict: true, want: 99 },
]) {
  test(`${name}: a slow ${slow}${evict ? " after an eviction" : ""} leaves ${want}`, async (t) => {
    const { pods: [a, b], table, redis } = await start(t, name);
    const paused = a.pauseAfter(slow === "write" ? "db.set" : "db.get");
    const request = a.handle(slow, "42", 99);
    const resume = await paused;
    await b.handle("write", "42", 98);
    if (evict) await redis.del("product:42");
    resume();
    await request;
    assert.equal(await b.handle("read", "42"), want);
    assert.equal(table.queries, 2);
  });
}

test("versions compare as numbers", async (t) => {
  const { pods: [a, b] } = await start(t, "versioned");
  for (let price = 1; price <= 12; price++) {
    await a.handle("write", "42", price);
    assert.equal(await b.handle("read", "42"), price);
  }
});

for (const [name, renews] of Object.entries({ versioned: false, sliding: true })) {
  test(`${name}: a hit ${renews ? "renews" : "keeps"} the TTL`, async (t) => {
    const { pods: [a], redis } = await start(t, name);
    await a.handle("read", "42");
    assert.ok((await redis.pTTL("product:42")) > 0);
    await redis.expire("product:42", 60);
    assert.equal(await a.handle("read", "42"), 100);
    assert.equal((await redis.ttl("product:42")) <= 5, renews);
  });
}

test("a plain SET clears the TTL, and KEEPTTL keeps but never adds one", async (t) => {
  const { pods: [a], redis } = await start(t, "set");
  await a.handle("write", "42", 99);
  await redis.set("product:42", "98", { KEEPTTL: true });
  assert.ok((await redis.pTTL("product:42")) > 0);
  await redis.set("product:42", "97");
  assert.equal(await redis.pTTL("product:42"), -1);
  await redis.set("product:43", "1", { KEEPTTL: true });
  assert.equal(await redis.pTTL("product:43"), -1);
});

test("write-behind saves a write only if Redis keeps it until the flush", async (t) => {
  const { table, redis, startPod } = await startPods(t, "write-through/behind.mjs", { pods: 0 });
  const b = await startPod("B");
  await b.handle("write", "42", 99);
  await redis.flushAll();
  await b.handle("write", "43", 7);
  const flusher = await startPod("A");
  await flusher.pauseAfter("lPop");
  assert.deepEqual([...table.rows], [["43", { value: 7, version: 1 }]]);
});
