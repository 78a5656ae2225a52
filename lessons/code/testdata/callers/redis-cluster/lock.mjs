import { acquire } from "../../../redis-cluster/lock.mjs";

/** @type {import("../caller.mjs").Call} */
export default async (work, commit) => {
  const lock = await acquire("42", 10_000);
  if (!lock) return "busy";
  try {
    await work();
    commit();
  } finally {
    await lock.release();
  }
  return lock.fence;
};
