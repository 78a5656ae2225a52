// scenario: provider-fenced
// set: lock.fence=none
import { charge, client } from "../../locks-and-idempotency/charge.mjs";
import { randomUUID } from "node:crypto";
import { work } from "lockstep";

// A Redis hash stands in for the payments table.
const payments = {
  /** @param {number} invoice @param {number} cents */
  async begin(invoice, cents) {
    await client.hSetNX("payment", "id", randomUUID());
    const row = await client.hGetAll("payment");
    return { cents, status: "pending", created_ms: Date.now(), ...row };
  },
  /** @param {string} id @param {string} status */
  record: (id, status) => client.hSet("payment", "status", status),
  /** @param {number} invoice */
  markPaid: async (invoice) => console.log("invoice", invoice, "is paid"),
};
const provider = {
  /** @param {{idempotencyKey: string}} request */
  async charge({ idempotencyKey }) {
    // A pauses here for 12 s, so B sends the same key first.
    if (!(await work({ idempotencyKey }))) throw new Error("no reply");
    return "succeeded";
  },
};
await charge(client, { payments, provider }, 42, 1999).catch(console.error);
await client.close();
