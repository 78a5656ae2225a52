import assert from "node:assert/strict";
import { after, test } from "node:test";

import { acquire, cluster } from "../../redis-cluster/lock.mjs";

after(() => cluster.disconnect());

test("locks on every primary exclude, and only their owner releases them", async () => {
  for (const id of ["a", "b", "c"]) {
    const first = await acquire(id, 60_000);
    assert.equal(await acquire(id, 60_000), null);
    assert.equal(await first.release(), 1);
    const second = await acquire(id, 60_000);
    assert.equal(second.fence, first.fence + 1);
    assert.equal(await first.release(), 0);
    assert.equal(await second.release(), 1);
  }
});

test("a failed release does not throw", async () => {
  const lock = await acquire("d", 60_000);
  await cluster.del("lock:{d}");
  await cluster.sadd("lock:{d}", "another type");
  await assert.doesNotReject(lock.release());
});
