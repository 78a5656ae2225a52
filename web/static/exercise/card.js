// The one card in which an exercise states its result: a failure of any kind, or the pass.
import { byId, setText } from "../../lib/dom.js";
import { readLocal } from "../../lib/saved.js";

/**
 * What went wrong. The note is the short form that the editor shows at the line.
 * @typedef {{actual: string, code?: string, cause?: string, line?: number, note?: string, time?: string}} Explanation
 */

const card = byId("exercise-card");
const words = /** @type {Record<string, string>} */ (card.dataset);

/**
 * Returns the most specific account of why a check did not pass, or why nothing was graded.
 * @param {ProgramReply} reply
 * @param {number} index
 * @returns {Explanation | undefined}
 */
export function explain(reply, index) {
  const check = reply.checks?.[index];
  if (check?.passed) return undefined;
  const { problem, await: fix } = index === (reply.shown ?? 0) ? reply : /** @type {ProgramReply} */ ({});
  if (fix) return { ...fix, actual: words.awaitLine.replace("{n}", String(fix.line)), note: words.awaitHere };
  if (check?.failure) return check.failure;
  if (problem) return { actual: problem.title, code: problem.message, cause: problem.advice, line: problem.line, note: problem.message ?? problem.title };
  return check && (check.unchecked ? { actual: words.unchecked, cause: check.reason } : { actual: check.reason ?? "" });
}

/** @type {(index: number, name?: string, passed?: boolean) => void} Names the check in the picture, if any. */
export function showCheckName(index, name = "", passed = false) {
  const [result, title] = byId("exercise-shown").children;
  setText(result, name && (passed ? words.checkPassed : words.checkFailed).replace("{n}", String(index + 1)));
  setText(title, name);
}

/** @type {(id: string, text: string | undefined) => void} */
function fill(id, text) {
  setText(byId(id), text ?? "");
  byId(id).toggleAttribute("hidden", !text);
}

/**
 * Without a failure or a pass, the card gives way to the verdict of the run in the picture.
 * @param {{failure?: Explanation, pass?: "solved" | "sample", stale: boolean}} result
 */
export function showCard({ failure, pass, stale }) {
  const kind = failure ? "error" : pass ?? "";
  if (card.dataset.kind !== kind) card.dataset.kind = kind; // other scripts watch the card
  card.toggleAttribute("hidden", !kind);
  card.classList.toggle("stale", stale);
  byId("exercise-failure").toggleAttribute("hidden", !failure);
  byId("exercise-earlier").toggleAttribute("hidden", !failure || !readLocal(byId("program").dataset.progress ?? ""));
  byId("program-solved").toggleAttribute("hidden", !pass);
  byId("exercise-sample").toggleAttribute("hidden", pass !== "sample");
  if (pass) fill("exercise-passed", words[pass]);
  fill("exercise-actual", failure?.actual);
  fill("exercise-code", failure?.code);
  fill("exercise-cause", failure?.cause);
  fill("exercise-line", failure?.line ? words.line.replace("{n}", String(failure.line)) : "");
  fill("exercise-moment", failure?.time && words.moment.replace("{t}", failure.time));
  byId("exercise-line").toggleAttribute("disabled", stale);

  // A live region that has just been hidden is not announced, so the card cannot be its own.
  const spoken = [pass && words[pass], failure?.actual, failure?.code, failure?.cause];
  setText(byId("exercise-status"), stale ? "" : spoken.filter(Boolean).join(" "));
}
