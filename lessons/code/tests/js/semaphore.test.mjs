import assert from "node:assert/strict";
import { test } from "node:test";

import { runSample } from "../../program.mjs";

const { client, acquire, release } = await runSample("./shared-locks/semaphore.mjs");
const key = "sem:pdf";
const hour = 3_600_000;

test("concurrent clients get only as many permits as the limit", async () => {
  await client.flushAll();
  await assert.rejects(acquire(client, key, 2, 0), /at least 1/);
  await assert.rejects(acquire(client, key, NaN, hour), /limit must/);
  const attempts = await Promise.all(Array.from({ length: 5 }, () => acquire(client, key, 2, hour)));
  const tokens = attempts.filter(Boolean);
  assert.equal(tokens.length, 2);
  assert.equal(await release(client, key, tokens[0]), true);
  assert.ok(await acquire(client, key, 2, hour));
});

test("an expired permit is reused, and its late release frees nothing", async () => {
  await client.flushAll();
  await client.zAdd(key, { score: 1, value: "expired" });
  assert.ok(await acquire(client, key, 1, hour));
  assert.equal(await release(client, key, "expired"), false);
  assert.equal(await acquire(client, key, 1, hour), null);
});
