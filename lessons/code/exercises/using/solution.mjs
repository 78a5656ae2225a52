import Redis from "ioredis";
import Redlock from "redlock";
import { nodes, sleep, enter, read, wait, write, leave } from "lockstep";

const clients = nodes.map((host) =>
  new Redis({ host, commandTimeout: 100 }).on("error", () => {}),
);
const redlock = new Redlock(clients, { retryCount: 0 });
const keys = ["lock:invoice-42"];

/** @param {AbortSignal} signal */
async function charge(signal) {
  enter();
  try {
    if ((await read()) === "paid") return;
    await wait(); // prepares the charge, which can take 8 s
    if (signal.aborted) throw new Error("lock lost");
    await write(); // debits the customer's balance
  } finally {
    leave();
  }
}

// Retry here: redlock's own retries count against the lock's validity.
for (let attempt = 0; attempt < 12; attempt++) {
  try {
    await redlock.using(keys, 3000, charge);
    break;
  } catch (err) {
    console.warn(String(err));
    await sleep(1000);
  }
}
for (const client of clients) client.disconnect();

// This solution handles only the faults of its exercise. For
// production, start from the lesson's sample, which states its limits.
