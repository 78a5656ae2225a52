// Only the simulator has this module. Put your own write in tryUpdate,
// and replace the import with:
//   import { setTimeout as sleep } from "node:timers/promises";
import { db, sleep } from "lockstep";

const BASE_MS = 500;
const CAP_MS = 2000;

// Replace this with your own write. Return whether it took effect.
/** @type {(key: string, value: unknown) => Promise<boolean>} */
async function tryUpdate(key, value) {
  const ifVersion = (await db.get(key))?.version ?? 0;
  return (await db.set(key, value, { ifVersion })) !== null;
}

// This retries until it wins. In production, limit the attempts.
/** @param {{key: string, value: unknown}} request */
export async function handle({ key, value }) {
  for (let failures = 1; ; failures++) {
    if (await tryUpdate(key, value)) return;
    const delay = Math.min(CAP_MS, BASE_MS * 2 ** failures);
    await sleep(Math.random() * delay);
  }
}
