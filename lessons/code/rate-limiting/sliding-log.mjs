// A sliding log: at most 10 calls per user in any second.

// part setup
import { randomUUID } from "node:crypto";
import { createClient } from "redis";
import { db } from "lockstep"; // replace with your own

const redis = createClient({
  url: process.env.REDIS_URL,
  disableOfflineQueue: true, // fail at once while disconnected
  commandsQueueMaxLength: 10_000, // or a frozen Redis fills the heap
});
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect(); // at start-up, this waits for Redis

/**
 * Fails open: admits the call after an error, or after 100 ms without
 * a reply. An overloaded pod also times out, and admits too many.
 * @param {Promise<unknown>} admitted
 */
function failOpen(admitted) {
  return new Promise((resolve) => {
    /** @param {unknown} reason */
    const admit = (reason) => {
      console.error("rate limit skipped:", reason);
      resolve(true); // Redis may count it late and reject other calls
    };
    const timer = setTimeout(admit, 100, "Redis timed out");
    admitted.then(resolve, admit).finally(() => clearTimeout(timer));
  });
}
// end

// part handle

const ADMIT = `
local time = redis.call("time")
local now = time[1] * 1000 + math.floor(time[2] / 1000)
redis.call("zremrangebyscore", KEYS[1], "-inf", now - 1000)
if redis.call("zcard", KEYS[1]) >= 10 then return 0 end
redis.call("zadd", KEYS[1], now, ARGV[1])
redis.call("pexpire", KEYS[1], 1000)
return 1`;

/** @param {import("lockstep").Request} request */
export async function handle({ key }) {
  const admitted = redis.eval(ADMIT, {
    keys: [`rate:${key}`],
    arguments: [randomUUID()],
  });
  if (!(await failOpen(admitted))) return 429;
  await db.get(key); // the work that the limit protects
  return 200;
}

// end
