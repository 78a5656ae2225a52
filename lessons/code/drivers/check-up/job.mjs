// scenario: redlock
// set: resources.invoice-42.guard=idempotency-key
import { nodes, redlock, run } from "../../check-up/job.mjs";
import { sleep, work } from "lockstep";

// The invoice in the picture ignores a key that it has already seen.
const job = {
  id: 42,
  prepare: () => sleep(300),
  /** @param {string} idempotencyKey */
  send: (idempotencyKey) => work({ idempotencyKey }),
};
await run(redlock, job).catch(console.error);
for (const node of nodes) node.disconnect();
