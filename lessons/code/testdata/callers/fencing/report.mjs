import { acquire, append, client, read, write } from "../../../fencing/report.mjs";

/** @type {import("../caller.mjs").Call} */
export default async (work, commit) => {
  // append() has no slow part, so its steps are repeated here around the work.
  if (!(await append(client, "first line"))) return "busy";
  const lock = await acquire(client, 10_000);
  if (!lock) return "busy";
  const body = await read(client, lock);
  await work();
  await write(client, `${body}second line\n`, lock);
  commit();
  return body;
};
