import assert from "node:assert/strict";
import { test } from "node:test";

import { startPods } from "./pods.mjs";

const start = (t, name) => startPods(t, `cache-aside/${name}.mjs`, { rows: { 42: 100 } });

for (const [name, want] of Object.entries({ delete: 100, "delete-first": 100, "double-delete": 100, lease: 99 })) {
  test(`${name}: a reader that outlasts the write leaves ${want}`, async (t) => {
    const { pods: [a, b] } = await start(t, name);
    const paused = a.pauseAfter("db.get");
    const read = a.handle("read", "42");
    const resume = await paused;
    await b.handle("write", "42", 99);
    resume();
    assert.equal(await read, 100);
    assert.equal(await b.handle("read", "42"), want);
  });
}

for (const [name, key] of Object.entries({ delete: "product:42", lease: "product:{42}" })) {
  test(`${name}: 50 reads and a write make 3 queries`, async (t) => {
    const { pods: [a, b], table, redis } = await start(t, name);
    for (let i = 0; i < 50; i++) {
      if (i === 25) await b.handle("write", "42", 99);
      assert.equal(await a.handle("read", "42"), i < 25 ? 100 : 99);
    }
    assert.equal(table.queries, 3);
    assert.deepEqual(await redis.keys("*"), [key]);
    assert.ok((await redis.ttl(key)) > 5);
    assert.equal(await a.handle("read", "absent"), null);
  });
}

test("a reader without the lease answers but does not fill the cache", async (t) => {
  const { pods: [a, b], redis } = await start(t, "lease");
  const paused = a.pauseAfter("db.get");
  a.handle("read", "42");
  await paused;
  a.crash();
  assert.equal(await b.handle("read", "42"), 100);
  assert.equal(await redis.get("product:{42}"), null);
  assert.ok((await redis.pTTL("lease:{42}")) > 0);
});
