import assert from "node:assert/strict";
import { subscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import { after, test } from "node:test";

import { until } from "../../servers.mjs";

const sockets = [];
subscribe("net.client.socket", ({ socket }) => sockets.push(socket));
const { pool, sell } = await import("../../locks-and-idempotency/stock.mjs");
after(() => pool.destroy());

for (const when of ["before", "after"]) {
  test(`no second sale if the connection closes ${when} EXEC is queued`, async (t) => {
    await pool.set(when, 1);
    let closed;
    const disconnecting = {
      execute: (work) => pool.execute((client) => {
        const get = t.mock.method(client, "get", async (key) => {
          get.mock.restore();
          const stock = await client.get(key);
          await sell(pool, key);
          const { addr } = await client.clientInfo();
          sockets.find((socket) => addr.endsWith(`:${socket.localPort}`)).destroy(new Error("reset"));
          if (when === "before") await once(client, "error");
          closed = client;
          return stock;
        });
        return work(client);
      }),
    };
    await assert.rejects(sell(disconnecting, when));
    assert.ok(closed);

    await until(() => closed.isReady);
    await pool.set(when, 1);
    const reconnected = { execute: (work) => work(closed) };
    await until(() => sell(reconnected, when).then(() => true, () => false));
  });
}
