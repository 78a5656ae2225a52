import { withLock } from "../../../stuck-locks/traced.mjs";

/** @type {import("../caller.mjs").Call} */
export default (work, commit) => withLock("lock:job", 5000, () => work().then(() => commit()));
