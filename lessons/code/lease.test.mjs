import assert from "node:assert/strict";
import { test } from "node:test";

import { runSample } from "./program.mjs";

const { client, acquire, withLease } = await runSample("./how-long/two.mjs");
const key = "lock:invoice-42";
const hour = 3_600_000;

test("who waits gives up after its patience, and not when the lock ends", async () => {
  await client.set(key, "somebody", { PX: hour });
  await assert.rejects(acquire(client, key, { ttl: hour, wait: 1 }), /busy/);
  assert.equal(await client.get(key), "somebody");
  await client.del(key);

  const before = performance.now();
  const lease = await acquire(client, key, { ttl: hour, wait: 0 });
  const after = performance.now();
  assert.ok(before + hour <= lease.expiresAt && lease.expiresAt <= after + hour);
  assert.equal(await client.get(key), lease.token);
  await client.del(key);
});

test("withLease returns the result and releases the lock", async () => {
  const lease = await acquire(client, key, { ttl: hour, wait: 0 });
  const left = await withLease(client, lease, (timeLeft) => timeLeft());
  assert.ok(left > 0 && left <= hour);
  assert.equal(await client.get(key), null);
});

test("an overrun on a blocked event loop is detected and logged", async (t) => {
  const warn = t.mock.method(console, "warn", () => {});
  await client.set(key, "next holder");
  const lease = { key, token: "ours", expiresAt: performance.now() + 20 };
  const task = (timeLeft) => {
    while (performance.now() < lease.expiresAt);
    timeLeft();
  };
  await assert.rejects(withLease(client, lease, task), /lock expired/);
  assert.equal(warn.mock.callCount(), 1);
  assert.equal(await client.get(key), "next holder");
});

test("a TTL is required", async () => {
  await assert.rejects(acquire(client, "no-ttl", {}), /ttl must be/);
});

test("unparsed or missing settings are refused", async () => {
  for (const options of [{ ttl: "6000", wait: 0 }, { ttl: 6000, wait: "1000" }, { ttl: 6000, wait: NaN }]) {
    await assert.rejects(acquire(client, "lock:settings", options), /(ttl|wait) must be/);
  }
});

test("a wait that is shorter than the backoff still retries", async (t) => {
  t.mock.method(performance, "now", () => 0);
  const replies = [null, "OK"];
  const lease = await acquire({ set: async () => replies.shift() }, key, { ttl: hour, wait: 1 });
  assert.equal(lease.expiresAt, hour);
});

test("no time is left once the lock has been released", async () => {
  const lease = await acquire(client, "released", { ttl: hour });
  assert.throws(await withLease(client, lease, (timeLeft) => timeLeft), /expired/);
});
