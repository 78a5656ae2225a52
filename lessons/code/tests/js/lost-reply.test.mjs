import assert from "node:assert/strict";
import { test } from "node:test";

import { Redis } from "ioredis";

import { duplicate, runSample } from "../../program.mjs";
import { servers } from "../../servers.mjs";

// servers[1] and servers[2] are proxies that each lose one SET reply.
const { client, acquire } = await runSample("./the-first-lock/lock.mjs");

test("node-redis reports a lost reply as an error", async () => {
  await assert.rejects(acquire(await duplicate(client, servers[1]), "lock:a", 60_000));
  assert.equal(await client.exists("lock:a"), 1);
});

test("ioredis resends the SET and is blocked by its own key", async (t) => {
  const redis = new Redis(`redis://${servers[2]}`);
  t.after(() => redis.disconnect());
  assert.equal(await redis.set("lock:b", "ours", "PX", 60_000, "NX"), null);
  assert.equal(await client.get("lock:b"), "ours");
});
