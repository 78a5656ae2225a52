import { tryWithLock } from "../../../database-locks/locks.mjs";

/** @type {import("../caller.mjs").Call} */
export default (work, commit) => tryWithLock(42, () => work().then(() => commit()));
