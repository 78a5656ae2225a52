// The checks of an exercise. While the picture shows a failed check, its explanation replaces
// the run's verdict, which is about the data rather than the check's goal.
import { byId, downloadFile } from "../../lib/dom.js";
import { stateOf } from "../../lib/figure.js";

/**
 * Returns the index of the first check that failed for the same cause as check i, or else i.
 * @param {ExerciseCheck[]} checks
 * @param {number} i
 */
function firstWithCause(checks, i) {
  /** @param {ExerciseCheck | undefined} check */
  const causeOf = (check) => check?.failure && `${check.failure.line} ${check.failure.cause ?? check.failure.actual}`;
  const cause = causeOf(checks[i]);
  return cause ? checks.findIndex((check) => causeOf(check) === cause) : i;
}

/**
 * Offers the part of a solution above the starter's line "// End of NAME.mjs", if it has one.
 * The file keeps the starter's opening comment, which states its limits.
 * @param {() => string} solution
 */
function offerDownload(solution) {
  const starter = /** @type {HTMLTextAreaElement} */ (byId("program-source")).defaultValue;
  const [marker, file] = starter.match(/^\/\/ End of ([\w-]+\.m?js)\b/m) ?? [];
  if (!marker || !file) return;
  const limits = starter.match(/^(\/\/.*\n)*/)?.[0] ?? "";
  const button = byId("program-download");
  button.hidden = false;
  button.textContent = button.textContent?.replace("{file}", file) ?? file;
  button.onclick = () => {
    const code = solution().replaceAll("\r\n", "\n").split(marker)[0].replace(limits, "").trim();
    downloadFile(file, "text/javascript", `${limits}\n${code}\n`);
  };
}

/**
 * @param {object} page
 * @param {(run: ProgramRun, code: ProgramReply) => void} page.open Opens a run at its moment.
 * @param {(line: number) => void} page.focus Moves the cursor to a line.
 * @param {(line: number) => void} page.reveal Scrolls a line into view.
 */
export function createChecks({ open, focus, reveal }) {
  const words = /** @type {Record<string, string>} */ (byId("program-grade").dataset);
  const buttons = [...byId("program-grade").querySelectorAll(/** @type {"button"} */ ("li > button"))];
  const fold = byId("checks-fold"); // hides all but the checks that need attention
  /** @type {ProgramReply} The last graded submission. */
  let graded = {};
  /** @type {ExerciseCheck | undefined} The check in the picture. */
  let selected;

  /** @param {ExerciseCheck | undefined} check */
  function replay(check) {
    if (check?.run) open(check.run, graded);
  }

  /** @param {ExerciseFailure | undefined} failure */
  function explain(failure) {
    byId("exercise-failure").hidden = !failure;
    byId("exercise-actual").textContent = failure?.actual ?? "";
    byId("exercise-cause").textContent = failure?.cause ?? "";
    byId("exercise-line").textContent = words.line.replace("{n}", String(failure?.line));
    byId("exercise-moment").textContent = words.moment.replace("{t}", String(failure?.time));
    const line = failure?.line;
    // The editor keeps its scroll position while it lays out the mark, so wait for that frame.
    if (line) requestAnimationFrame(() => setTimeout(() => reveal(line)));
  }

  buttons.forEach((button, i) => {
    button.onclick = () => replay(graded.checks?.[i]);
  });
  offerDownload(() => graded.source ?? "");
  fold.onclick = () => fold.setAttribute("aria-expanded", String(fold.getAttribute("aria-expanded") !== "true"));
  byId("exercise-moment").onclick = () => replay(selected);
  byId("exercise-line").onclick = () => focus(selected?.failure?.line ?? 1);

  return {
    /** @returns {FailedCheck | undefined} The check in the picture, if it failed. */
    failed() {
      if (!selected?.failure) return undefined;
      const { actual, cause, line } = selected.failure;
      return { name: selected.reason, actual, cause, line, at: selected.run?.at };
    },

    /** Replaces the results with a sign of progress, until `show` is called. */
    wait() {
      byId("program-grade").ariaBusy = "true";
      byId("program-solved").hidden = true;
      fold.textContent = words.pending;
      for (const button of buttons) {
        button.dataset.state = "pending";
        button.firstElementChild?.replaceChildren(words.pending);
      }
    },

    /** @param {ProgramReply} reply */
    show(reply) {
      graded = reply;
      byId("program-grade").ariaBusy = null;
      byId("code").classList.add("graded");
      // A cause is stated once, and the other checks that it fails follow it.
      const firsts = buttons.map((_, i) => firstWithCause(reply.checks ?? [], i));
      const order = [...firsts.keys()].sort((a, b) => firsts[a] - firsts[b]);
      byId("program-grade").querySelector("ol")?.append(...order.flatMap((i) => buttons[i].parentElement ?? []));
      buttons.forEach((button, i) => {
        const repeated = firsts[i] !== i;
        const { passed, unchecked, reason, failure, run } = reply.checks?.[i] ?? {};
        const state = passed === undefined ? "" : passed ? "passed" : unchecked ? "unchecked" : "failed";
        const details = repeated ? [] : [reason, failure && words.actual.replace("{what}", () => failure.actual), failure?.where];
        button.disabled = !run;
        button.dataset.state = state;
        button.firstElementChild?.replaceChildren(repeated ? words.same : words[state] ?? "");
        button.querySelectorAll("small").forEach((small, j) => small.replaceChildren(details[j] ?? ""));
      });
      const { some = "", none = "" } = fold.dataset;
      fold.textContent = reply.checks ? some.replace("{n}", String(reply.checks.filter(({ passed }) => passed).length)) : none;
      byId("program-solved").hidden = !reply.solved;
    },

    /**
     * Follows the picture.
     * @param {string | undefined} link The run that it shows.
     * @param {(code: ProgramReply) => boolean} isCurrent Reports whether the editor holds that code.
     * @returns {(SourceMark & CheckPosition)[]} The line to blame, unless the code has changed.
     */
    render(link, isCurrent) {
      const shown = graded.checks?.filter(({ run }) => run && run.link === link) ?? [];
      const check = shown.find(({ passed }) => !passed) ?? shown[0]; // checks can share a run
      if (check !== selected) {
        explain(check?.failure);
        stateOf(byId("stage")).blame = check?.failure?.line ? `${check.failure.line} ${check.run?.at}` : ""; // the lanes label that command
        queueMicrotask(() => lockstepViewer.send("resized", byId("stage")));
      }
      selected = check;
      buttons.forEach((button, i) => {
        button.ariaCurrent = String(check !== undefined && graded.checks?.[i] === check);
      });
      const { line, note = "" } = check?.failure ?? {};
      const marks = line && isCurrent(graded) ? [{ file: "program", line, severity: /** @type {const} */ ("error"), text: note }] : [];
      byId("exercise-line").hidden = marks.length === 0;
      return marks;
    },
  };
}
