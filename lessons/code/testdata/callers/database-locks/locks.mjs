import { placeOrder } from "../../../database-locks/locks.mjs";

/** @type {import("../caller.mjs").Call} */
export default () => placeOrder(7, 1);
