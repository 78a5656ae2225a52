// Charges a card once, even if the lock fails.

// part setup

import { randomUUID } from "node:crypto";
import { createClient } from "redis";

export const client = createClient({ url: process.env.REDIS_URL });
client.on("error", (err) => console.error("Redis:", err.message));
await client.connect();

const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`;

// end

// part payments

// The no-op update makes a conflict return the existing row.
const BEGIN = `
INSERT INTO payments (id, invoice_id, cents, created_ms)
SELECT $1, id, $3, $4 FROM invoices
 WHERE id = $2 AND status = 'unpaid'
    ON CONFLICT (invoice_id) WHERE status <> 'declined'
    DO UPDATE SET invoice_id = excluded.invoice_id
RETURNING id, cents, status, created_ms`;
const RECORD = "UPDATE payments SET status = $2 WHERE id = $1";
const MARK_PAID = "UPDATE invoices SET status = 'paid' WHERE id = $1";

// db is a node-postgres pool. Each statement commits by itself.
export const sqlPayments = (db) => ({
  // Returns the invoice's payment, or nothing if it is not unpaid.
  async begin(invoice, cents) {
    const values = [randomUUID(), invoice, cents, Date.now()];
    return (await db.query(BEGIN, values)).rows[0];
  },
  record: (id, status) => db.query(RECORD, [id, status]),
  markPaid: (invoice) => db.query(MARK_PAID, [invoice]),
});

// end

// part charge

export class BusyError extends Error {}
export class DeclinedError extends Error {}
export class UnresolvedError extends Error {}

// Stay well within the time for which the provider keeps its keys.
const RETRY_WINDOW_MS = 12 * 60 * 60 * 1000;

// provider.charge() returns "succeeded" or "declined". It throws if
// the result is unknown, and the payment then stays pending.
async function pay({ payments, provider }, invoice, cents) {
  const payment = await payments.begin(invoice, cents);
  if (!payment) return;
  if (payment.status === "pending") {
    if (Date.now() - Number(payment.created_ms) > RETRY_WINDOW_MS) {
      throw new UnresolvedError(`look up payment ${payment.id}`);
    }
    const status = await provider.charge({
      invoice,
      cents: payment.cents,
      idempotencyKey: payment.id, // the same for every worker
    });
    await payments.record(payment.id, status);
    if (status !== "succeeded") throw new DeclinedError(status);
  }
  await payments.markPaid(invoice);
}

// billing is { payments, provider }. The lock only saves work.
export async function charge(client, billing, invoice, cents) {
  const key = `lock:invoice-${invoice}`;
  const token = randomUUID();
  if (!(await client.set(key, token, { NX: true, PX: 10_000 }))) {
    throw new BusyError("another worker is charging this invoice");
  }
  try {
    await pay(billing, invoice, cents);
  } finally {
    await client
      .eval(RELEASE, { keys: [key], arguments: [token] })
      .then((deleted) => {
        if (!deleted) console.warn("lock expired before release");
      }, console.error);
  }
}

// end
