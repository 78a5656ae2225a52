import assert from "node:assert/strict";
import { mock, test } from "node:test";

import { runSample } from "./program.mjs";

const { client, renew, withWatchdog } = await runSample("./the-watchdog/watchdog.mjs");
assert.equal(await client.dbSize(), 0);
const key = "lock:invoice-42";
const hour = 3_600_000;

test("a renewal gives new time to one's own key, touches no other's, and sets none", async () => {
  await client.set(key, "ours");
  assert.equal(await renew(client, key, "ours", hour), true);
  const left = await client.pTTL(key);
  assert.ok(left > 0 && left <= hour, `${left} ms`);
  await client.set(key, "another's");
  assert.equal(await renew(client, key, "ours", hour), false);
  assert.equal(await client.pTTL(key), -1);
  await client.del(key);
  assert.equal(await renew(client, key, "ours", hour), false);
  assert.equal(await client.get(key), null);
});

test("a blocked event loop starves the watchdog, and assertHeld notices", async () => {
  const lease = { key, token: "ours", ttl: 30, expiresAt: performance.now() + 30 };
  await client.set(key, "ours", { PX: 30 });
  const task = (assertHeld) => {
    for (const end = performance.now() + 45; performance.now() < end; );
    assertHeld();
  };
  await assert.rejects(withWatchdog(client, lease, 100, task), /lock lost/);
  assert.equal(await client.get(key), null);
});

// Works for up to 20 s of fake time. Returns the number of renewals and the
// second at which the lock was lost.
async function watched(maxRenewals, reply) {
  let now = 0;
  mock.timers.enable({ apis: ["setInterval"] });
  mock.method(performance, "now", () => now);
  const seen = { turns: 0, lost: null };
  const redis = { eval: async () => (seen.turns++, Number(reply())) };
  await withWatchdog(redis, { key, token: "ours", ttl: 9000, expiresAt: 9000 }, maxRenewals, async (assertHeld) => {
    while (now < 20_000) {
      now += 1000;
      mock.timers.tick(1000);
      await turn();
      assertHeld();
    }
  }).catch((err) => {
    assert.match(err.message, /lock lost/);
    seen.lost = now / 1000;
  });
  const { turns } = seen;
  mock.timers.tick(60_000);
  assert.equal(seen.turns, turns, "renewed after the work");
  mock.reset();
  return seen;
}

// All that can go on without a timer goes on.
const turn = () => new Promise((resolve) => setImmediate(resolve));

test("renewed while it works", async () => {
  assert.deepEqual(await watched(100, () => true), { turns: 6, lost: null });
});

test("another has the key", async () => {
  assert.deepEqual(await watched(100, () => false), { turns: 1, lost: 3 });
});

test("no answer comes", async () => {
  const silent = () => { throw new Error("no answer"); };
  const { lost } = await watched(100, silent);
  assert.equal(lost, 9);
});

test("the bound is used up", async () => {
  assert.deepEqual(await watched(2, () => true), { turns: 2, lost: 15 });
});

test("a TTL is required", async () => {
  await assert.rejects(renew(client, "no-ttl", "token", 0), /ttl must be/);
});

test("the lock no longer counts as held once the task has ended", async () => {
  const lease = { key: "ended", token: "ours", ttl: 3_600_000, expiresAt: Infinity };
  assert.throws(await withWatchdog(client, lease, 1, (assertHeld) => assertHeld), /lock lost/);
});
