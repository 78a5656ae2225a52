// A sliding counter: estimates the last window from two counts.

// part setup
import { createClient } from "redis";

// Only the simulator has this module. Put your own work in doWork, and
// delete the import.
import { db } from "lockstep";

const redis = createClient({
  url: process.env.REDIS_URL,
  disableOfflineQueue: true, // fail at once while disconnected
  commandsQueueMaxLength: 10_000, // or a frozen Redis fills the heap
});
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect(); // at start-up, this waits for Redis

const TIMEOUT_MS = 100;

/**
 * Fails open: admits the call after an error, or if Redis does not
 * reply in time. An overloaded pod also times out, and admits too many.
 * @param {Promise<unknown>} admitted
 */
function failOpen(admitted) {
  return new Promise((resolve) => {
    /** @param {unknown} reason */
    const admit = (reason) => {
      console.error("rate limit skipped:", reason);
      resolve(true); // Redis may count it late and reject other calls
    };
    const timer = setTimeout(admit, TIMEOUT_MS, "Redis timed out");
    admitted.then(resolve, admit).finally(() => clearTimeout(timer));
  });
}
// end

// part script

const LIMIT = 10; // calls per window
const WINDOW_MS = 1000;

const ADMIT = `
local time = redis.call("time")
local now = time[1] * 1000 + math.floor(time[2] / 1000)
local window = ${WINDOW_MS}
local index, elapsed = math.floor(now / window), now % window
local saved = redis.call("hmget", KEYS[1], "index", "this", "last")
local age = index - (tonumber(saved[1]) or 0)
local current, previous = 0, 0
if age == 0 then
  current, previous = tonumber(saved[2]), tonumber(saved[3])
elseif age == 1 then
  previous = tonumber(saved[2])
end
local estimate = previous * (window - elapsed) / window + current
if estimate + 1 > ${LIMIT} then return 0 end
redis.call("hset", KEYS[1],
  "index", index, "this", current + 1, "last", previous)
redis.call("pexpire", KEYS[1], 2 * window)
return 1`;

// end

// part handle

/**
 * The work that the limit protects. Leave it empty if your route does
 * that work after `handle` has returned 200.
 * @param {string} key
 */
const doWork = (key) => db.get(key); // replace with your own work

/**
 * Counts a call by the user `key`, and returns its HTTP status.
 * @param {{key: string}} request
 */
export async function handle({ key }) {
  const admitted = redis.eval(ADMIT, { keys: [`rate:${key}`] });
  if (!(await failOpen(admitted))) return 429;
  await doWork(key);
  return 200;
}

// end
