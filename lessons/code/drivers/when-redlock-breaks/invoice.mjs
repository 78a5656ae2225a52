// scenario: first-lock
import { charge, client, enter } from "../../when-redlock-breaks/invoice.mjs";
import { randomUUID } from "node:crypto";
import * as job from "lockstep";

const invoice = { account: 7, id: 42 };
const token = randomUUID();
const options = { NX: true, PX: 2000 };
while (!(await client.set("lock:invoice-42", token, options))) {
  await job.sleep(500);
}
job.enter();
try {
  if ((await enter(client, invoice, token)) !== "paid") {
    await job.read();
    if (job.id === "A") job.block(4000); // a GC pause past the TTL
    await charge(client, invoice, token, 1999);
    await job.write(); // Shows the debit in the picture.
  }
} catch (err) {
  console.error(String(err));
}
job.leave();
await client.close();
