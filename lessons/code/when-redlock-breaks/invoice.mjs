// Protects an invoice with compare-and-set on the lock's random token.

// part setup

import { createClient } from "redis";

// The URL must follow the primary. Cluster needs createCluster(), and
// Sentinel needs createSentinel(), which can run a command twice.
// If your TLS host requires SNI, set socket.servername.
// Limit (full URL): if SELECT fails on a reconnect, queued commands run
// in database 0. Use that database, or set disableOfflineQueue.
// Limit (failover): if the connection to the old primary stays open,
// commands fail or hang until you restart the process.
// Any other connection that goes silent has the same effect.
// If the old primary stays writable, both servers accept the calls.
export const client = createClient({ url: process.env.REDIS_URL });
client.on("error", (err) => console.error("Redis:", err.message));
await withTimeout(client.connect(), 5000);

// node-redis can wait forever. A timed-out command may still run later.
// It stays in memory, so a long freeze under load fills the heap.
function withTimeout(promise, ms = 1000) {
  let timer;
  const timeout = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error("Redis timed out")), ms);
  });
  return Promise.race([promise, timeout]).finally(() =>
    clearTimeout(timer),
  );
}

// end

// part enter

// The hash tag in braces puts an account's keys in one Cluster slot.
const keysOf = ({ account, id }) => ({
  holder: `{account:${account}}:invoice:${id}:holder`,
  status: `{account:${account}}:invoice:${id}`,
  balance: `{account:${account}}:balance`,
});

// Call this after acquiring the lock. It records the lock's token
// in the store first, then reads the invoice's status.
export async function enter(client, invoice, token) {
  const { holder, status } = keysOf(invoice);
  await withTimeout(client.set(holder, token));
  return (await withTimeout(client.get(status))) ?? "unpaid";
}

// end

// part write

export class StaleError extends Error {}

// Tokens are compared for equality, so they need no order. The debit
// is inside the script: the check protects nothing outside it.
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

// Debits the balance and marks the invoice paid, unless another
// client has entered since. These keys are the data and have no TTL,
// so Redis needs appendonly and noeviction. A failover can still undo
// a charge. An invoice without a status counts as unpaid.
// Nothing checks the amount or the balance, which can become negative.
export async function charge(client, invoice, token, cents) {
  const { holder, status, balance } = keysOf(invoice);
  const accepted = await withTimeout(client.eval(CHARGE, {
    keys: [holder, status, balance],
    arguments: [token, String(cents)],
  }));
  if (!accepted) throw new StaleError("another client took over");
}

// end
