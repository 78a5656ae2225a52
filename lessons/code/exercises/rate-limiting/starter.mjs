// Admit at most 10 calls per user in any second. `key` is the user.
// A call counts as admitted when it queries `db`.

import { randomUUID } from "node:crypto";
import { createClient } from "redis";
import { db } from "lockstep";

const redis = createClient().on("error", console.error);
await redis.connect();

// TODO: this counter forgets every call when its window ends.
/** @param {import("lockstep").Request} request */
export async function handle({ key }) {
  const [count] = await redis
    .multi()
    .incr(`rate:${key}`)
    .expire(`rate:${key}`, 1, "NX") // only if it has no TTL
    .exec();
  if (Number(count) > 10) return 429;
  await db.get(key); // the work that the limit protects
  return 200;
}
