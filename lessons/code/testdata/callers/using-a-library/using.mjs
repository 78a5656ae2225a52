import { charge } from "../../../using-a-library/using.mjs";

/** @type {import("../caller.mjs").Call} */
export default (work, commit) => charge({ prepare: () => work(), debitIfUnpaid: () => commit() }, "42");
