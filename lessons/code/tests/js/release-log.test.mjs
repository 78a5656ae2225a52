import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after, test } from "node:test";

import * as job from "../../check-up/job.mjs";
import * as cache from "../../do-you-need-redlock/cache.mjs";
import * as report from "../../fencing/report.mjs";
import { runSample } from "../../program.mjs";
import { lengthenTimeouts } from "../../servers.mjs";
import * as library from "../../using-a-library/charge.mjs";

lengthenTimeouts([cache.client, ...job.nodes, ...library.nodes]);
const redlock = await runSample("./redlock-in-five-steps/lock.mjs");
const once = await runSample("./run-once/once.mjs");
const { client } = report;
after(() => {
  client.destroy();
  for (const node of [cache.client, ...job.nodes, ...library.nodes]) node.disconnect();
});
const hour = 3_600_000;

// Each runs a sample, and calls work() while it holds the lock.
const samples = {
  async "lesson 7"(work) {
    const { token } = await redlock.acquire([client], "lock:7", hour, 60_000);
    await work();
    await redlock.release([client], "lock:7", token, 60_000);
  },
  "lesson 8": (work) => library.charge(library.redlock, { prepare() {}, charge: work }, "42"),
  "lesson 9"(work) {
    const hooked = {
      async eval(script, options) {
        if (options.keys.includes("{report}")) await work();
        return client.eval(script, options);
      },
    };
    return report.append(hooked, "line");
  },
  "lesson 12": (work) => cache.refresh(cache.client, "page", "", work),
  "running a job once": (work) => once.runLocked(client, "lock:once", work),
  "lesson 13": (work) => job.run(job.redlock, { id: 1, prepare() {}, send: work }),
};

for (const [name, run] of Object.entries(samples)) {
  test(`${name} logs only a lost lock`, async (t) => {
    const warn = t.mock.method(console, "warn", () => {});
    const count = () => warn.mock.calls.filter((call) => /lock expired/.test(call.arguments[0])).length;
    await run(() => {});
    assert.equal(count(), 0);
    await run(() => Promise.all(job.nodes.map((node) => node.flushall())));
    assert.equal(count(), 1);
  });
}

test("lesson 5 logs a lost lock", async (t) => {
  const warn = t.mock.method(console, "warn", () => {});
  // The sample's work is to print a line. Block there until its key is gone.
  const { hostname, port } = new URL(process.env.REDIS_URL);
  const flush = `net.connect(${port}, "${hostname}").on("data", () => process.exit()).write("FLUSHALL\\r\\n")`;
  t.mock.method(console, "log", () => execFileSync(process.execPath, ["--input-type=commonjs", "-e", flush]));
  await import("../../the-watchdog/watchdog.mjs");
  assert.match(warn.mock.calls[0].arguments[0], /lock expired/);
});
