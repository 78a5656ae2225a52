// scenario: first-lock
// cut: // Stand-ins
import { createPod } from "../../why-a-distributed-lock/charge.mjs";
import { work } from "lockstep";

// work() stands in for the shared database: it reads the
// invoice, and debits the balance if the invoice is unpaid.
const pod = createPod(new Map(), work.bind(null, {}));
await pod.charge(42);
