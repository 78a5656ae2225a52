// Protects an invoice with compare-and-set on the lock's random token.

// part setup

import { newClient } from "../shared/node-redis.mjs";

export const client = newClient();
await client.connect();

// end

// The hash tag in braces puts an account's keys in one Cluster slot.
const keysOf = ({ account, id }) => ({
  holder: `{account:${account}}:invoice:${id}:holder`,
  status: `{account:${account}}:invoice:${id}`,
  balance: `{account:${account}}:balance`,
});

// part enter

// Records the token first, then reads the invoice.
export async function enter(client, invoice, token) {
  const { holder, status } = keysOf(invoice);
  await client.set(holder, token);
  return (await client.get(status)) ?? "unpaid";
}

// end

export class StaleError extends Error {}

// part script

// Tokens are compared for equality, so they need no order.
const CHARGE = `
if redis.call("get", KEYS[1]) ~= ARGV[1] then
  return 0
end
local status = redis.call("get", KEYS[2]) or "unpaid"
if status == "unpaid" then
  redis.call("decrby", KEYS[3], ARGV[2])
  redis.call("set", KEYS[2], "paid")
elseif status ~= "paid" then
  return redis.error_reply("ERR the invoice is " .. status)
end
return 1`;

// end

// part write

// Debits the balance and marks the invoice paid, unless another
// client has entered since.
export async function charge(client, invoice, token, cents) {
  const { holder, status, balance } = keysOf(invoice);
  const accepted = await client.eval(CHARGE, {
    keys: [holder, status, balance],
    arguments: [token, String(cents)],
  });
  if (!accepted) throw new StaleError("another client took over");
}

// end
