import assert from "node:assert/strict";
import { once } from "node:events";
import { after, test } from "node:test";

import { nodes, redlock, run } from "./check-up/job.mjs";
import { lengthenTimeouts, until } from "./servers.mjs";

lengthenTimeouts(nodes);
after(() => nodes.forEach((node) => node.disconnect()));
await Promise.all(nodes.map((node) => node.status === "ready" || once(node, "ready")));
const key = "lock:job-7";

async function holders() {
  const values = await Promise.all(nodes.map((node) => node.get(key)));
  return values.filter((value) => value !== null).length;
}

test("a job is done under the lock, and by its name", async () => {
  const sent = [];
  await run(redlock, {
    id: "7",
    async prepare() {
      assert.ok((await holders()) >= 3);
      return "Dear all";
    },
    async send(name, letter) {
      sent.push(`${name} ${letter}`);
    },
  });
  assert.deepEqual(sent, ["job:7 Dear all"]);
  await until(async () => (await holders()) === 0);
});

const send = () => assert.fail("sent without the lock");

test("nothing is sent after another client has acquired the lock", async () => {
  const prepare = () => Promise.all(nodes.map((node) => node.set(key, "another owner")));
  await assert.rejects(run(redlock, { id: "7", prepare, send }), /unable to achieve a quorum/);
  assert.equal(await holders(), 5);
});

test("nothing is sent after the event loop was blocked past the TTL", async () => {
  const prepare = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300);
  await assert.rejects(run(redlock, { id: "8", prepare, send }, 200), /already-expired/);
});

test("a failed attempt releases its keys before the next one", async (t) => {
  const rivals = nodes.slice(0, 3);
  await Promise.all(rivals.map((node) => node.set("lock:job-9", "another owner")));
  const releaseKeys = redlock.scripts.releaseScript.hash;
  const evalsha = nodes[4].evalsha.bind(nodes[4]);
  // The rival gives way only after this worker has.
  t.mock.method(nodes[4], "evalsha", (hash, ...args) => {
    if (hash === releaseKeys) rivals.splice(0).forEach((node) => node.del("lock:job-9"));
    return evalsha(hash, ...args);
  });
  const sent = t.mock.fn();
  await run(redlock, { id: "9", prepare() {}, send: sent });
  assert.equal(sent.mock.callCount(), 1);
});
