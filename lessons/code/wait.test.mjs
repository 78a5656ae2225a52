import assert from "node:assert/strict";
import { test } from "node:test";

import { duplicate, runSample } from "./program.mjs";
import { servers } from "./servers.mjs";

const { client: primary, acquire } = await runSample("./one-node-is-not-enough/wait.mjs");
const key = "lock:invoice-42";
const hour = 3_600_000;

test("held once a replica has it", async () => {
  const token = await acquire(primary, key, hour, 60_000);
  assert.match(token, /^[0-9a-f-]{36}$/);
  assert.equal(await primary.get(key), token);
  assert.equal(await acquire(primary, key, hour, 60_000), null);
  assert.equal(await primary.get(key), token);
});

test("not held, nor left behind, if none has it", async () => {
  const lonely = await duplicate(primary, servers[1]);
  assert.equal(await acquire(lonely, key, hour, 1), null);
  assert.equal(await lonely.get(key), null);
});

test("refused after a failover leaves no replica", async () => {
  const promoted = await duplicate(primary, servers[2]);
  assert.equal(await acquire(promoted, key, hour, 1), null);
  assert.equal(await promoted.get(key), null);
});

test("a TTL is required", async () => {
  await assert.rejects(acquire(primary, "no-ttl", undefined, 100), /ttl must be/);
});
