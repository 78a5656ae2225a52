import { client, refresh } from "../../../do-you-need-redlock/cache.mjs";

/** @type {import("../caller.mjs").Call} */
export default (work, commit) =>
  refresh(client, "page", "stale", async () => {
    await work();
    commit();
    return "fresh";
  });
