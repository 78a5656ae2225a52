// scenario: provider-fenced
// set: lock.fence=none
import { charge, client } from "../../locks-and-idempotency/charge.mjs";
import { work } from "lockstep";

// The database is not simulated. This stand-in assumes what its unique
// index guarantees: every worker gets the same row, whatever Redis loses.
// It records no result, so only the provider can stop a second charge.
const payments = {
  /** @param {number} invoice @param {number} cents */
  async begin(invoice, cents) {
    const id = `payment-of-${invoice}`;
    return { id, cents, status: "pending", created_ms: Date.now() };
  },
  /** @param {string} id @param {string} status */
  record: async (id, status) => console.log(id, status),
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
