// A token bucket that holds 10 tokens and gains 10 per second.

// part setup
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

// A token is stored as the 100 ms that it takes to earn one.
const ADMIT = `
local time = redis.call("time")
local now = time[1] * 1000 + math.floor(time[2] / 1000)
local saved = redis.call("hmget", KEYS[1], "credit", "at")
local credit = 1000
if saved[1] then
  credit = math.min(1000, saved[1] + math.max(0, now - saved[2]))
end
if credit < 100 then return 0 end
redis.call("hset", KEYS[1], "credit", credit - 100, "at", now)
redis.call("pexpire", KEYS[1], 1000)
return 1`;

/** @param {import("lockstep").Request} request */
export async function handle({ key }) {
  const admitted = redis.eval(ADMIT, { keys: [`rate:${key}`] });
  if (!(await failOpen(admitted))) return 429;
  await db.get(key); // the work that the limit protects
  return 200;
}

// end
