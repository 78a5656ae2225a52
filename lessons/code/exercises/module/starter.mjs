// A lock on one Redis server, for a connected node-redis client.
//
// A holder can pause until its lock has expired, so the resource must
// check the fencing tokens, and reject one that is lower than the last.
// The tokens come from a counter in Redis, which can repeat after a
// failover or a restart. If that would damage data, let the resource
// issue the tokens, or use a version column.

import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";

// Every script gets the lock's key and the counter's key as KEYS, and
// the owner's token and the TTL as ARGV.

// TODO: return a new fencing token instead of 1.
const ACQUIRE = `
if redis.call("set", KEYS[1], ARGV[1], "NX", "PX", ARGV[2]) then
  return 1
end
return 0`;

// TODO: delete only your own key.
const RELEASE = `return redis.call("del", KEYS[1])`;

/**
 * Runs task under the lock, or throws if it stays busy for wait ms.
 * @template T
 * @param {Pick<import("redis").RedisClientType, "eval">} redis
 * @param {string} name
 * @param {(lock: {fence: number, signal: AbortSignal}) => Promise<T>} task
 *   It sends fence with each read and write, and stops once signal aborts.
 */
export async function withLock(redis, name, task, { ttl = 3000, wait = 60_000 } = {}) {
  const keys = [`lock:{${name}}`, `fence:{${name}}`];
  const args = { keys, arguments: [randomUUID(), `${ttl}`] };

  const deadline = performance.now() + wait;
  let fence;
  while (!(fence = Number(await redis.eval(ACQUIRE, args)))) {
    if (performance.now() >= deadline) throw new Error("lock is busy");
    await sleep(200 + Math.random() * 200);
  }

  const lost = new AbortController();
  // TODO: renew the lock while the task runs, and abort if it is lost.
  const result = await task({ fence, signal: lost.signal });
  // TODO: also release if the task throws.
  await redis.eval(RELEASE, args);
  return result;
}

// End of lock.mjs. The lines below call it for the checks.

import { createClient } from "redis";
import { enter, leave, read, wait, write } from "lockstep";

const redis = createClient().on("error", console.error);
await redis.connect();
try {
  await withLock(redis, "report", async ({ fence, signal }) => {
    enter({ fence });
    try {
      await read();
      await wait();
      signal.throwIfAborted();
      await write({ fence });
    } finally {
      leave();
    }
  });
} catch (err) {
  // A server outlives an error, and so would a forgotten timer or key.
  await sleep(10_000);
  throw err;
} finally {
  redis.destroy();
}
