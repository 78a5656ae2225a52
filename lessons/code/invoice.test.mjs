import assert from "node:assert/strict";
import { after, test } from "node:test";

import { StaleError, charge, client, enter } from "./when-redlock-breaks/invoice.mjs";

test("A and B both find the invoice unpaid, and the balance is debited once", async () => {
  after(() => client.destroy());
  const invoice = { account: 7, id: 42 };
  await client.mSet({ "{account:7}:invoice:42": "unpaid", "{account:7}:balance": "5000" });
  assert.equal(await enter(client, invoice, "A"), "unpaid");
  assert.equal(await enter(client, invoice, "B"), "unpaid");
  await assert.rejects(charge(client, invoice, "A", 1000), StaleError);
  await charge(client, invoice, "B", 1000);
  await charge(client, invoice, "B", 1000); // a duplicate
  await assert.rejects(charge(client, invoice, "A", 1000), StaleError);
  assert.equal(await client.get("{account:7}:balance"), "4000");
  assert.equal(await enter(client, invoice, "C"), "paid");

  await client.set("{account:7}:invoice:42", "canceled");
  await assert.rejects(charge(client, invoice, "C", 1000), /is canceled/);
  assert.equal(await client.get("{account:7}:balance"), "4000");
  assert.equal(await enter(client, { account: 7, id: "new" }, "A"), "unpaid");
});
