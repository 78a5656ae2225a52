import { setTimeout as sleep } from "node:timers/promises";

// part charge

export function createPod(invoices, debitBalance) {
  // An in-process mutex: each task waits for the previous one.
  // BUG: every pod has its own queue.
  let queue = Promise.resolve();
  function withMutex(task) {
    const result = queue.then(task);
    queue = result.catch(() => {});
    return result;
  }

  const charge = (id) =>
    withMutex(async () => {
      if ((await invoices.get(id)) === "paid") return;
      await debitBalance(id);
      await invoices.set(id, "paid");
    });
  return { charge };
}

// end

// Stand-ins for the invoices and balances in the shared database.
const invoices = new Map([[42, "unpaid"]]);
async function debitBalance(id) {
  await sleep(500);
  console.log(`charged invoice ${id}`);
}

const podA = createPod(invoices, debitBalance);
const podB = createPod(invoices, debitBalance);
await Promise.all([podA.charge(42), podB.charge(42)]);
