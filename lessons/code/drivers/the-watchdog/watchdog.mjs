// scenario: first-lock
import { client, withWatchdog } from "../../the-watchdog/watchdog.mjs";
import { release } from "../../shared/release.mjs";
import { tryLock } from "../../shared/try-lock.mjs";
import * as job from "lockstep";

/** @param {() => void} assertHeld */
async function task(assertHeld) {
  job.enter();
  try {
    if ((await job.read()) === "paid") return;
    await job.sleep(5000); // longer than the TTL
    assertHeld();
    await job.write();
  } finally {
    job.leave();
  }
}

const key = "lock:invoice-42";
let lease;
while (!(lease = await tryLock(client, key, 3000))) await job.sleep(1000);
await withWatchdog(client, lease, 20, task).catch(console.error);
await release(client, key, lease.token);
await client.close();
