import assert from "node:assert/strict";
import { after, test } from "node:test";

import { client } from "./locks-and-idempotency/charge.mjs";
import { ConflictError, SoldOutError, pool, sell } from "./locks-and-idempotency/stock.mjs";

after(() => client.destroy());
after(() => pool.destroy());

test("of two who have read the same, one sells", async () => {
  await client.set("stock:7", 1, { EX: 3600 });
  // Between the reading of one and its writing the other sells.
  const late = {
    execute: (work) =>
      pool.execute((own) =>
        work({
          isReady: true,
          watch: (key) => own.watch(key),
          get: async (key) => {
            const value = await own.get(key);
            await sell(pool, key);
            return value;
          },
          multi: () => own.multi(),
        }),
      ),
  };
  await assert.rejects(sell(late, "stock:7"), ConflictError);
  assert.equal(await client.get("stock:7"), "0");
  await assert.rejects(sell(pool, "stock:7"), SoldOutError);
  assert.ok((await client.ttl("stock:7")) > 0);
  assert.equal(await client.get("stock:7"), "0");
});

test("a lost key is not reported as sold out", async () => {
  await assert.rejects(sell(pool, "stock:lost"), /holds no count/);
});
