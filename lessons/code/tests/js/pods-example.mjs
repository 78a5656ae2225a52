import { db, id } from "lockstep";
import { createClient } from "redis";

const redis = await createClient().connect();
let handled = 0;

/** @param {import("lockstep").Request} request */
export async function handle({ op, key }) {
  handled++;
  if (op === "call") return `${id} ${handled}`;
  const row = await db.get(key);
  await redis.multi().set(key, String(row?.value)).exec();
  return row?.value ?? null;
}
