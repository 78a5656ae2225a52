// scenario: library-call
// set: resources.invoice-42.guard=idempotency-key
import { charge, nodes, redlock } from "../../using-a-library/charge.mjs";
import * as job from "lockstep";

// The invoice in the picture ignores a key that it has already seen.
const billing = {
  prepare: () => job.sleep(300),
  /** @param {{idempotencyKey: string}} request */
  charge: ({ idempotencyKey }) => job.work({ idempotencyKey }),
};
await charge(redlock, billing, 42).catch(console.error);
for (const node of nodes) node.disconnect();
