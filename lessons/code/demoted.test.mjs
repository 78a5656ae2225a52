// After a failover, the old primary can become a replica without closing its connections.
// A client reaches the new primary only by connecting again.

import assert from "node:assert/strict";
import { after, test } from "node:test";

import { client as failOpen } from "./do-you-need-redlock/cache.mjs";
import { lengthenTimeouts, until } from "./servers.mjs";
import { redis as traced } from "./stuck-locks/traced.mjs";
import { redis as mutex } from "./using-a-library/mutex.mjs";

const clients = { failOpen, traced, mutex };
lengthenTimeouts(Object.values(clients));
after(() => Object.values(clients).forEach((client) => client.disconnect()));

for (const [name, client] of Object.entries(clients)) {
  test(`${name}: READONLY makes the client reconnect`, async () => {
    await until(() => client.status === "ready");
    const before = await client.client("ID");
    await assert.rejects(client.eval('return redis.error_reply("READONLY demoted")', 0), /READONLY/);
    await until(async () => (await client.client("ID").catch(() => before)) !== before);
  });
}
