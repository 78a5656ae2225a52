// scenario: redlock
import { acquire, nodes, release } from "../../redlock-in-five-steps/lock.mjs";
import { setTimeout as sleep } from "node:timers/promises";
import { work } from "lockstep";

const key = "lock:invoice-42";
for (let attempt = 0; attempt < 100; attempt++) {
  const lock = await acquire(nodes, key, 10_000);
  if (lock) {
    console.log("valid for", Math.floor(lock.validity), "ms");
    await work();
    await release(nodes, key, lock.token);
    break;
  }
  await sleep(200 + Math.random() * 100);
}
for (const node of nodes) node.destroy();
