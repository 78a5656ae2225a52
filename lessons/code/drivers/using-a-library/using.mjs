// scenario: library-call
// set: resources.invoice-42.guard=compare-and-set
import { charge, nodes } from "../../using-a-library/using.mjs";
import * as job from "lockstep";

// The invoice in the picture rejects a debit once it has been paid.
const billing = {
  prepare: () => job.sleep(4000).then(() => 1999), // longer than the TTL
  debitIfUnpaid: () => job.work(),
};
await charge(billing, "42").catch(console.error);
for (const node of nodes) node.disconnect();
