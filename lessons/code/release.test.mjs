import assert from "node:assert/strict";
import { test } from "node:test";

import { runSample } from "./program.mjs";

const { client, delex, release } = await runSample("./releasing-safely/release.mjs");
assert.equal(await client.dbSize(), 0);
const key = "lock:invoice-42";
const name = process.env.RELEASE_BY;
const giveBack = { EVAL: release, DELEX: delex }[name];

test(`${name}: whoever has the token deletes the key, and nobody else does`, async () => {
  await client.set(key, "ours");
  assert.equal(await giveBack(client, key, "another"), false);
  assert.equal(await client.get(key), "ours");
  assert.equal(await giveBack(client, key, "ours"), true);
  assert.equal(await client.get(key), null);
  assert.equal(await giveBack(client, key, "ours"), false);
});
