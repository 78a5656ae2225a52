// A fixed window: one counter for each window of the clock.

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

// part handle

const LIMIT = 10; // calls per window
const WINDOW_SECONDS = 1;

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
  const seconds = Date.now() / 1000;
  const counter = `rate:${key}:${Math.floor(seconds / WINDOW_SECONDS)}`;
  const admitted = redis
    .multi()
    .incr(counter)
    .expire(counter, 2 * WINDOW_SECONDS, "NX") // NX needs Redis 7
    .exec()
    // With ioredis, count is [error, n], and every call is refused.
    .then(([count]) => Number(count) <= LIMIT);
  if (!(await failOpen(admitted))) return 429;
  await doWork(key);
  return 200;
}

// end
