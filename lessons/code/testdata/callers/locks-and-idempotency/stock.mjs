import { pool, sell } from "../../../locks-and-idempotency/stock.mjs";

/** @type {import("../caller.mjs").Call} */
export default () => sell(pool, "stock-7");
