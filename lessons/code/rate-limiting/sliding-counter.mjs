// A sliding counter: estimates the last second from two counts.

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

// part script

const ADMIT = `
local time = redis.call("time")
local now = time[1] * 1000 + math.floor(time[2] / 1000)
local second, elapsed = math.floor(now / 1000), now % 1000
local saved = redis.call("hmget", KEYS[1], "second", "this", "last")
local age = second - (tonumber(saved[1]) or 0)
local current, previous = 0, 0
if age == 0 then
  current, previous = tonumber(saved[2]), tonumber(saved[3])
elseif age == 1 then
  previous = tonumber(saved[2])
end
local estimate = previous * (1000 - elapsed) / 1000 + current
if estimate + 1 > 10 then return 0 end
redis.call("hset", KEYS[1],
  "second", second, "this", current + 1, "last", previous)
redis.call("pexpire", KEYS[1], 2000)
return 1`;

// end

// part handle

/** @param {import("lockstep").Request} request */
export async function handle({ key }) {
  const admitted = redis.eval(ADMIT, { keys: [`rate:${key}`] });
  if (!(await failOpen(admitted))) return 429;
  await db.get(key); // the work that the limit protects
  return 200;
}

// end
