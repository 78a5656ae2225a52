// A draft from an earlier starter, with its caller. It polls for the end of its lease.
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";

// Every script gets the lock's key and the counter's key as KEYS, and
// the owner's token and the TTL as ARGV.

const ACQUIRE = `
if redis.call("set", KEYS[1], ARGV[1], "NX", "PX", ARGV[2]) then
  return redis.call("incr", KEYS[2])
end
return 0`;

const RENEW = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("pexpire", KEYS[1], ARGV[2])
end
return 0`;

const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`;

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
  let fence, expiresAt = performance.now() + ttl;
  while (!(fence = Number(await redis.eval(ACQUIRE, args)))) {
    if (performance.now() >= deadline) throw new Error("lock is busy");
    await sleep(200 + Math.random() * 200);
    expiresAt = performance.now() + ttl;
  }
  if (performance.now() >= expiresAt) throw new Error("lock expired");

  const lost = new AbortController();
  const abort = () => lost.abort(new Error("lock lost"));
  const poll = setInterval(() => performance.now() >= expiresAt && abort(), 100);
  const timer = setInterval(async () => {
    const start = performance.now();
    try {
      if (await redis.eval(RENEW, args)) expiresAt = start + ttl;
      else abort();
    } catch (err) {
      console.error(err); // The next tick tries again.
    }
  }, ttl / 4);

  try {
    return await task({ fence, signal: lost.signal });
  } finally {
    clearInterval(poll);
    clearInterval(timer);
    // An error here would hide the task's own.
    await redis.eval(RELEASE, args).catch(console.error);
  }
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
