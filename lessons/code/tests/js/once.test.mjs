import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { test } from "node:test";

import { runSample } from "../../program.mjs";

const { client, claimTick, runLocked } = await runSample("./run-once/once.mjs");

test("each tick is claimed once", async () => {
  const claims = [];
  for (const due of [0, 0, 60_000]) claims.push(await claimTick(client, "report", new Date(due)));
  assert.deepEqual(claims, [true, false, true]);
  assert.ok((await client.pTTL("cron:report:0")) > 0);
});

test("an early or late client claims the tick of the schedule", async (t) => {
  const log = t.mock.method(console, "log", () => {});
  const noon = Date.UTC(2026, 0, 1, 12);
  const runs = [];
  for (const late of [-2000, 0, 31_000, 60_000]) {
    const now = t.mock.method(Date, "now", () => noon + late);
    await import(`../../run-once/once.mjs?late=${late}`);
    now.mock.restore();
    runs.push(log.mock.callCount());
  }
  assert.deepEqual(runs, [1, 1, 1, 2]);
  await assert.rejects(claimTick(client, "report", new Date("noon")), /not a valid time/);
});

test("another client's lock is left alone", async () => {
  await client.set("lock:report", "theirs");
  await runLocked(client, "lock:report", () => assert.fail("worked without the lock"));
  assert.equal(await client.get("lock:report"), "theirs");
});

test("a client that resends its SET still gets the tick", async () => {
  const resending = { get: (key) => client.get(key), set: (...args) => client.set(...args).then(() => client.set(...args)) };
  assert.equal(await claimTick(resending, "resent", new Date(0)), true);
  assert.equal(await claimTick(resending, "resent", new Date(0)), false);
});

const throwing = `runLocked(redis, "lock:first", (signal) => sleep(60_000, null, { signal }))`;
for (const [name, caller] of Object.entries({
  "a job that throws": throwing,
  "a nested job that throws": `runLocked(redis, "lock:outer", () => ${throwing})`,
  "a job that logs": `runLocked(redis, "lock:first", (signal) => once(signal, "abort").then(() => setInterval(console.error, 20)))`,
  "a loop of jobs": `(async () => { for (;;) await runLocked(redis, "lock:first", () => sleep(10)); })()`,
})) {
  test(`after SIGTERM, ${name} lets the other jobs release their locks`, async () => {
    const program = `
      import { once } from "node:events";
      import { setTimeout as sleep } from "node:timers/promises";
      import { client, runLocked } from "./run-once/once.mjs";
      const redis = await client.duplicate().connect();
      await Promise.all([
        ${caller},
        runLocked(redis, "lock:cleans-up", async (signal) => {
          await sleep(200);
          process.kill(process.pid, "SIGTERM");
          await once(signal, "abort");
          await sleep(500);
        }),
      ]);`;
    const options = { timeout: 20_000, killSignal: "SIGKILL" };
    const child = spawn(process.execPath, ["--input-type=module", "-e", program], options);
    child.stderr.destroy(); // the reader of the log has been stopped too
    const [status] = await once(child, "exit");
    assert.equal(await client.exists(["lock:first", "lock:cleans-up"]), 0);
    assert.equal(status, 143);
  });
}
