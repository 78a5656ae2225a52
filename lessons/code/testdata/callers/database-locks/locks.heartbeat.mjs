import { runJob } from "../../../database-locks/locks.mjs";

/** @type {import("../caller.mjs").Call} */
export default (work, commit) => runJob(42, (signal) => work(signal).then(() => commit()));
