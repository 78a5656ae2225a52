import { sell } from "../../../database-locks/locks.mjs";

/** @type {import("../caller.mjs").Call} */
export default () => sell(7);
