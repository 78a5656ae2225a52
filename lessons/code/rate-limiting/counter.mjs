// Broken: a crash between INCR and EXPIRE leaves no TTL.

// part setup
import { createClient } from "redis";
import { db } from "lockstep"; // replace with your own

const redis = createClient({ url: process.env.REDIS_URL });
redis.on("error", console.error); // or a disconnect ends the process
await redis.connect();
// end

// part handle

// BUG: INCR and EXPIRE are separate commands.
/** @param {import("lockstep").Request} request */
export async function handle({ key }) {
  const count = await redis.incr(`rate:${key}`);
  if (count === 1) await redis.expire(`rate:${key}`, 1);
  if (count > 10) return 429;
  await db.get(key); // the work that the limit protects
  return 200;
}

// end
