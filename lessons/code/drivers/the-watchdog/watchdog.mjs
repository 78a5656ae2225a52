// scenario: first-lock
import { RELEASE, client, withWatchdog } from "../../the-watchdog/watchdog.mjs";
import { randomUUID } from "node:crypto";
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
const token = randomUUID();
const ttl = 3000;
let start = performance.now();
while (!(await client.set(key, token, { NX: true, PX: ttl }))) {
  await job.sleep(1000);
  start = performance.now();
}
const lease = { key, token, ttl, expiresAt: start + ttl };
await withWatchdog(client, lease, 20, task).catch(console.error);
if (!(await client.eval(RELEASE, { keys: [key], arguments: [token] }))) {
  console.warn("lock expired before release");
}
await client.close();
