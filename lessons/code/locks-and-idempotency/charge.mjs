// Charges a card once, even if the lock fails.

// part setup

import { randomUUID } from "node:crypto";
import { createClient } from "redis";

// The URL must follow the primary. Cluster needs createCluster(), and
// Sentinel needs createSentinel(), which can run a command twice.
// If your TLS host requires SNI, set socket.servername.
// Limit (full URL): if SELECT fails on a reconnect, queued commands run
// in database 0. Use that database, or set disableOfflineQueue.
// Limit (failover): if the connection to the old primary stays open,
// commands fail or hang until you restart the process.
// Any other connection that goes silent has the same effect.
// If the old primary stays writable, each server can have a holder.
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
const FIND = "SELECT id FROM invoices WHERE id = $1";
const RECORD = "UPDATE payments SET status = $2 WHERE id = $1";
const MARK_PAID = "UPDATE invoices SET status = 'paid' WHERE id = $1";

// db is a node-postgres pool with an "error" listener. Each statement
// commits by itself.
// PgBouncer can stay on the old primary after a failover, and
// calls then fail until its server_lifetime ends.
export const sqlPayments = (db) => ({
  // Returns the invoice's payment, or nothing if it is not unpaid.
  async begin(invoice, cents) {
    const values = [randomUUID(), invoice, cents, Date.now()];
    const [payment] = (await db.query(BEGIN, values)).rows;
    if (payment || (await db.query(FIND, [invoice])).rows[0]) {
      return payment;
    }
    throw new Error(`no invoice ${invoice}`);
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

// provider.charge() returns "succeeded" or "declined". After an error
// or any other status, the payment stays pending.
// It also keeps its amount, so report a rejected one as "declined".
async function pay({ payments, provider }, invoice, cents) {
  const payment = await payments.begin(invoice, cents);
  if (!payment) return;
  let { status } = payment;
  if (status === "pending") {
    if (Date.now() - Number(payment.created_ms) > RETRY_WINDOW_MS) {
      throw new UnresolvedError(`look up payment ${payment.id}`);
    }
    status = await provider.charge({
      invoice,
      cents: payment.cents,
      idempotencyKey: payment.id, // the same for every worker
    });
    if (status === "succeeded" || status === "declined") {
      await payments.record(payment.id, status);
    }
  }
  if (status === "declined") throw new DeclinedError(status);
  if (status !== "succeeded") {
    throw new UnresolvedError(`payment ${payment.id} is ${status}`);
  }
  await payments.markPaid(invoice);
}

// billing is { payments, provider }. The lock only saves work.
// Even so, no charge starts while Redis is failing.
// After an error or a crash, the card may be charged; call it again.
// A database failover that loses the payment's row loses its
// idempotency key and can charge twice, so replicate synchronously.
// Even then, a query that is canceled while it waits for the standby
// reports success, and its row can be lost.
// Never change, cancel or reopen an invoice that has a payment: this
// code would mark it paid with that payment, or never resolve it.
// Limit (outage, lost reply, SIGTERM): the key stays for its TTL.
// Any other error, timeout or crash can have the same effect.
// Limit (frozen database): it waits, unless db has a query_timeout.
// A query that you give up on can still commit, and keeps its server
// connection until then. Cap those with the role's CONNECTION LIMIT.
export async function charge(client, billing, invoice, cents) {
  const key = `lock:invoice-${invoice}`;
  const token = randomUUID();
  const reply = client.set(key, token, { NX: true, PX: 10_000 });
  if (!(await withTimeout(reply))) {
    throw new BusyError("another worker is charging this invoice");
  }
  try {
    await pay(billing, invoice, cents);
  } finally {
    await withTimeout(
      client.eval(RELEASE, { keys: [key], arguments: [token] }),
    ).then((deleted) => {
      if (!deleted) console.warn("lock expired before release");
    }, console.error);
  }
}

// end
