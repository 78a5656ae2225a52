import assert from "node:assert/strict";
import { once } from "node:events";
import { after, mock, test } from "node:test";

import { calls, lengthenTimeouts, until } from "./servers.mjs";
import { charge, nodes, redlock } from "./using-a-library/charge.mjs";

lengthenTimeouts(nodes);
after(() => nodes.forEach((node) => node.disconnect()));
await Promise.all(nodes.map((node) => node.status === "ready" || once(node, "ready")));
const key = "lock:invoice-42";

async function holders() {
  const values = await Promise.all(nodes.map((node) => node.get(key)));
  return values.filter((value) => value !== null).length;
}

test("the eleventh refusal is the last", async () => {
  await Promise.all(nodes.map((node) => node.set("lock:invoice-taken", "somebody")));
  await assert.rejects(charge(redlock, {}, "taken"), /unable to achieve a quorum/);
  for (const node of nodes) {
    assert.equal(await calls(node, "exists"), 11); // by which its script begins
  }
});

test("a failed attempt leaves no key that blocks the next", async () => {
  const contested = "lock:invoice-contested";
  // Only the first node is free at first, and the last never is.
  await Promise.all(nodes.slice(1, -1).map((node) => node.set(contested, "somebody", "PX", 300)));
  await nodes.at(-1).set(contested, "somebody");
  const billing = { prepare: () => 4900, charge: mock.fn() };
  await charge(redlock, billing, "contested");
  assert.equal(billing.charge.mock.callCount(), 1);
});

test("1 % and 2 ms are set aside", async () => {
  const before = Date.now();
  const lock = await redlock.acquire(["lock:free"], 10_000);
  assert.ok(lock.expiration >= before + 9898 && lock.expiration <= Date.now() + 9898);
});

test("charged under the lock, and by its name", async () => {
  const charged = [];
  await charge(redlock, {
    async prepare() {
      assert.ok((await holders()) >= 2);
      return 4900;
    },
    async charge(what) {
      charged.push(what);
    },
  }, "42");
  assert.deepEqual(charged, [{ invoice: "42", cents: 4900, idempotencyKey: "charge:42" }]);
  await until(async () => (await holders()) === 0);
});

const block = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
const steal = (key) => Promise.all(nodes.map((node) => node.set(key, "another owner")));
const mustNotCharge = () => assert.fail("charged without the lock");

test("no charge after another client has acquired the lock", async () => {
  const billing = { prepare: () => steal(key), charge: mustNotCharge };
  await assert.rejects(charge(redlock, billing, "42"), /unable to achieve a quorum/);
  assert.equal(await holders(), nodes.length);
});

test("no charge after the event loop was blocked past the TTL", async () => {
  const billing = { prepare: () => block(1500), charge: mustNotCharge };
  await assert.rejects(charge(redlock, billing, "43", 1000), /already-expired/);
});

test("using(): the signal misses a blocked event loop", async () => {
  let aborted;
  await assert.rejects(redlock.using(["lock:blocked"], 1000, { retryCount: 0 }, async (signal) => {
    await block(1500);
    aborted = signal.aborted;
  }), /unable to achieve a quorum/); // the release finds no keys
  assert.equal(aborted, false);
});

test("using(): a failed renewal aborts the signal only after the lock has expired", async () => {
  const start = Date.now();
  let elapsed;
  await assert.rejects(redlock.using(["lock:stolen"], 1000, async (signal) => {
    await Promise.all([once(signal, "abort"), steal("lock:stolen")]);
    elapsed = Date.now() - start;
  }));
  assert.ok(elapsed >= 988, `aborted after ${elapsed} ms, within the validity time`);
});
