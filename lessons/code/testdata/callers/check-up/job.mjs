import { redlock, run } from "../../../check-up/job.mjs";

/** @type {import("../caller.mjs").Call} */
export default (work, commit) => run(redlock, { id: 1, prepare: () => work(), send: commit });
