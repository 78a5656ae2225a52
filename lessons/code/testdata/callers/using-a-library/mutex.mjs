import { withLock } from "../../../using-a-library/mutex.mjs";

/** @type {import("../caller.mjs").Call} */
export default (work, commit) => withLock("job", (signal) => work(signal).then(() => commit()));
