import assert from "node:assert/strict";
import { after, test } from "node:test";

import { StaleError, acquire, append, client, read, write } from "./fencing/report.mjs";

after(() => client.destroy());

test("the store takes what is as new as the newest that it has seen", async () => {
  for (const [number, taken] of [[9, true], [10, true], [9, false], [33, true], [32, false], [33, true], [40, true], [5, false], [100, true], [40, false]]) {
    const before = await client.get("{report}");
    const body = `by ${number}`;
    if (taken) {
      await write(client, body, { fence: number, owner: "A" });
      assert.equal(await client.get("{report}"), body);
    } else {
      await assert.rejects(write(client, body, { fence: number, owner: "A" }), StaleError, `${number} is taken`);
      assert.equal(await client.get("{report}"), before);
    }
  }
});

test("who reads shows its number, and shuts out who came before", async () => {
  await client.flushAll();
  const a = await acquire(client, 60_000);
  assert.ok((await client.pTTL("lock:{report}")) > 0);
  assert.equal(await acquire(client, 60_000), null);
  await client.pExpire("lock:{report}", 0);
  const b = await acquire(client, 60_000);
  assert.deepEqual([a.fence, b.fence], [1, 2]);
  assert.equal(await read(client, b), "");
  await assert.rejects(write(client, "A's", a), StaleError);
  await assert.rejects(read(client, a), StaleError);
  await write(client, "B's", b);
  assert.equal(await read(client, b), "B's");
});

test("a token that Redis issues twice works only for the owner that used it first", async () => {
  await client.flushAll();
  const a = await acquire(client, 60_000);
  await client.del(["lock:{report}", "fence:lock:{report}"]); // a failover loses the key and the increment
  const b = await acquire(client, 60_000);
  assert.equal(a.fence, b.fence);
  assert.equal(await read(client, b), "");
  await assert.rejects(read(client, a), StaleError);
  await write(client, "B's", b);
  await assert.rejects(write(client, "A's", a), StaleError);
  assert.equal(await read(client, b), "B's");
});

test("a client that pauses after its first command keeps the lower token", async () => {
  await client.flushAll();
  let next;
  const paused = new Proxy({}, {
    get: (_, command) => async (...args) => {
      const reply = await client[command](...args);
      await client.pExpire("lock:{report}", 0);
      next ??= await acquire(client, 60_000);
      return reply;
    },
  });
  const stale = await acquire(paused, 60_000);
  assert.ok(stale.fence < next.fence, `stale ${stale.fence}, next ${next.fence}`);
});

test("append keeps earlier lines and releases the lock", async () => {
  await client.flushAll();
  assert.equal(await append(client, "A"), true);
  assert.equal(await append(client, "B"), true);
  await acquire(client, 60_000);
  assert.equal(await append(client, "C"), false);
  assert.equal(await client.get("{report}"), "A\nB\n");
});
