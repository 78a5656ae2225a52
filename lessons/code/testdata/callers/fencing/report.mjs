import { append, client } from "../../../fencing/report.mjs";

/** @type {import("../caller.mjs").Call} */
export default async (work, commit) => {
  // append() has no slow part, so the work goes before its write.
  const slow = {
    async eval(script, options) {
      if (options.arguments.at(-1).endsWith("a line\n")) await work();
      return client.eval(script, options);
    },
  };
  if (!(await append(slow, "a line"))) return "busy";
  commit();
  return "appended";
};
