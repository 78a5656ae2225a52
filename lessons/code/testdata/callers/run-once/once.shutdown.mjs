import { client, runLocked } from "../../../run-once/once.mjs";

/** @type {import("../caller.mjs").Call} */
export default (work, commit) => runLocked(client, "lock:report", (signal) => work(signal).then(() => commit()));
