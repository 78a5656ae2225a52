import { db, sleep } from "lockstep";

const BASE_MS = 500;
const CAP_MS = 2000;

/** @param {import("lockstep").Request} request */
export async function handle({ key, value }) {
  for (let failures = 1; ; failures++) {
    const row = await db.get(key);
    const ifVersion = row?.version ?? 0;
    if (await db.set(key, value, { ifVersion })) return;

    const delay = Math.min(CAP_MS, BASE_MS * 2 ** failures);
    await sleep(delay);
  }
}
