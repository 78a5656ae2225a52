import assert from "node:assert/strict";
import { test } from "node:test";

import { startPods } from "./pods.mjs";

const file = (name) => `thundering-herds/${name}.mjs`;
const ids = (from, count) => Array.from({ length: count }, (_, i) => String(from + i));
const rows = Object.fromEntries(ids(1, 100).map((id) => [id, 100]));

/** Reads every product twice, and returns the TTLs that they were stored with. */
async function storedTTLs(t, name) {
  const { pods: [a, b], table, redis } = await startPods(t, file(name), { rows });
  for (const pod of [a, b]) {
    assert.deepEqual(await Promise.all(ids(1, 100).map((id) => pod.handle("read", id))), Object.values(rows));
  }
  assert.equal(table.queries, 100);
  return Promise.all(ids(1, 100).map((id) => redis.pTTL(`product:${id}`)));
}

test("fixed-ttl expires every key within 5 s", async (t) => {
  assert.ok((await storedTTLs(t, "fixed-ttl")).every((ttl) => ttl > 0 && ttl <= 5000));
});

for (const name of ["jitter", "absence", "bloom"]) {
  test(`${name} spreads the expiries`, async (t) => {
    const ttls = await storedTTLs(t, name);
    assert.ok(ttls.every((ttl) => ttl > 0 && ttl <= 15000));
    assert.ok(Math.max(...ttls) - Math.min(...ttls) > 7000);
  });
}

for (const [name, queries] of [["jitter", 5], ["absence", 1]]) {
  test(`${name} makes ${queries} queries for five reads of an absent row`, async (t) => {
    const { pods: [a], table } = await startPods(t, file(name), { rows });
    for (let i = 0; i < 5; i++) assert.equal(await a.handle("read", "999"), null);
    assert.equal(table.queries, queries);
  });
}

test("a new row is visible once its marker expires", async (t) => {
  const { pods: [a], table, redis } = await startPods(t, file("absence"));
  await a.handle("read", "999");
  await table.set("999", 5);
  assert.equal(await a.handle("read", "999"), null);
  const ttl = await redis.pTTL("product:999");
  assert.ok(ttl > 0 && ttl <= 2000);
  await redis.pExpire("product:999", 0);
  assert.equal(await a.handle("read", "999"), 5);
});

test("the Bloom filter passes the same false positive as in the scene", async (t) => {
  const { pods: [a], table } = await startPods(t, file("bloom"), { rows });
  for (const id of ids(1001, 120)) assert.equal(await a.handle("read", id), null);
  assert.equal(table.queries, 1);
});

for (const name of ["at-once", "backoff", "equal-jitter", "full-jitter", "decorrelated"]) {
  test(`retry-${name} commits every write once`, async (t) => {
    const { pods, table } = await startPods(t, file(`retry-${name}`), { pods: 4, rows });
    await Promise.all(pods.map((pod, i) => pod.handle("write", "42", i)));
    assert.equal(table.rows.get("42").version, 5);
    assert.ok(table.queries > 8, "the writes must conflict");
  });
}
