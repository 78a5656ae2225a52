import { charge, redlock } from "../../../using-a-library/charge.mjs";

/** @type {import("../caller.mjs").Call} */
export default (work, commit) =>
  charge(redlock, { prepare: () => work(), charge: ({ idempotencyKey }) => commit(idempotencyKey) }, "42");
