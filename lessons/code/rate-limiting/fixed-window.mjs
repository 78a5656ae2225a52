// A fixed window: one counter for each second of the clock.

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

/** @param {import("lockstep").Request} request */
export async function handle({ key }) {
  const counter = `rate:${key}:${Math.floor(Date.now() / 1000)}`;
  const admitted = redis
    .multi()
    .incr(counter)
    .expire(counter, 2, "NX") // NX needs Redis 7
    .exec()
    .then(([count]) => Number(count) <= 10);
  if (!(await failOpen(admitted))) return 429;
  await db.get(key); // the work that the limit protects
  return 200;
}

// end
