// Keeps the code, its results and the picture in step. Each can change without the others: the
// learner types while a run plays, and a fault or the Back button puts another run in the picture.
// So every result carries the code that it is about, and `refresh` compares that with the editors.
import { byId, find } from "../../lib/dom.js";
import { emit } from "../../lib/events.js";
import { sendCommand, stateOf } from "../../lib/figure.js";
import { createCode, lastRunSource, normalize, save, saveLastRun } from "./code.js";
import { drawConsole, drawFencing, drawProblem } from "./output.js";
import { importAsset, intent, isExercise, isHandler, page } from "./page.js";
import { markBusy, post } from "./request.js";

/** @import { Code } from "./code.js" */
/** @import { ProgramRequest } from "./request.js" */

/** @typedef {Code & {link?: string}} ShownRun */
/** @typedef {{link: string, code: Code, plays: boolean, shares?: boolean}} OpeningRun */

/**
 * @typedef {object} State
 * @property {ShownRun} shown The run in the picture.
 * @property {boolean} showsProbe Whether that run is a probe: one that the lock check made.
 * @property {boolean} showsPlaceholder Whether the picture is still the starter code's, and is about to be replaced.
 * @property {OpeningRun} [opening] The run that the viewer is loading.
 * @property {string} [ownLink] The last run shown that was not a probe.
 * @property {ProgramReply} results The reply whose problem and console are on display.
 * @property {ProgramReply} checked The last lock check.
 * @property {AbortController} [inFlight] The submission that awaits its reply.
 */

/** @type {State} */
const state = { shown: {}, showsProbe: false, showsPlaceholder: false, results: {}, checked: {} };
const stage = byId("stage");

// A lock has a driver and a report, an exercise has checks, and a request handler has none of them.
/** @type {[typeof import("../editor-driver/main.js")?, typeof import("../editor-check/main.js")?]} */
const [driverModule, reportModule] =
  isExercise || isHandler
    ? []
    : await Promise.all([importAsset(page.driverModule), importAsset(page.checkModule)]);
/** @type {typeof import("../exercise/main.js") | undefined} */
const exerciseModule = isExercise ? await importAsset(page.exerciseModule) : undefined;

export const code = createCode(driverModule, refresh);
const { driver, isCurrent } = code;
const report = reportModule?.createReport({ play: playProbe, reveal: revealLine });
const checks = exerciseModule?.createChecks({
  open(replay, graded) {
    openRun(replay, graded, false);
    refresh();
    reveal("program-picture");
  },
  focus(line) {
    revealEditor();
    code.editor().reveal(line);
    code.editor().focus(line);
  },
  reveal: (line) => code.editor().reveal(line),
  refresh,
});

/** An exercise states a problem in its card, above the picture. */
const problemId = isExercise ? "program-picture" : "program-problem";
/** Whether the address names another run than the one that the page was served with. */
export const openedByLink = /[#&]r=/.test(intent) && !intent.includes(`r=${stateOf(stage).run}&`);

// ---- Scrolling ----

const isOneColumn = () => byId("program-picture").offsetLeft === 0;

/** @param {string} id */
function reveal(id) {
  // In one column, the picture takes the whole window.
  const fillsWindow = id === "program-picture" && isOneColumn();
  byId(id).scrollIntoView({ block: fillsWindow ? "start" : "nearest" });
}

/** Scrolls to the picture where it is below the code. */
export function revealPictureBelow() {
  if (isOneColumn()) reveal("program-picture");
}

export function revealEditor() {
  find(".program-source")?.scrollIntoView({ block: "nearest" });
}

/** @param {Partial<CheckPosition>} position */
function revealLine({ file, line }) {
  if (!line) return;
  if (file === "program") code.editor().reveal(line);
  if (file === "driver") {
    driver?.unfold();
    driver?.editor().reveal(line);
  }
}

// ---- Results ----

/** Updates everything that depends on whether the results are about the code in the editor. */
function refresh(followLine = false) {
  const { shown } = state;
  const pictureIsCurrent = isCurrent(shown);
  code.renderDraft();
  report?.render(isCurrent(state.checked), shown.link);
  showMarks();

  const awaitsRun = Boolean(state.opening ?? state.inFlight);
  if (shown.link && !awaitsRun) state.showsPlaceholder = false;
  byId("program-picture").classList.toggle("probe", state.showsProbe);
  document.documentElement.toggleAttribute("data-placeholder", state.showsPlaceholder);
  byId("program-stale").hidden = pictureIsCurrent || shown.source === undefined || awaitsRun;
  code.editor().showRunning(pictureIsCurrent ? runningLines() : [], followLine);
}

/** Reads the lines that the clients are executing, from a list such as "3 A B,7 C". */
function runningLines() {
  const { running } = stateOf(stage);
  if (!running) return [];
  return running.split(",").map((entry) => {
    const [line, ...clients] = entry.split(" ");
    return { line: Number(line), clients };
  });
}

/** Shows findings and notes at their lines, unless the code has changed since. */
function showMarks() {
  const { opening, shown, checked, results } = state;
  /** @type {(SourceMark & CheckPosition)[]} */
  const marks = checks?.render(opening?.link ?? shown.link, isCurrent) ?? [];
  if (isCurrent(checked)) {
    marks.push(...(report?.marks() ?? []));
    for (const { file, line, message } of checked.notes ?? []) {
      marks.push({ file, line, severity: "note", text: message });
    }
  }

  // If nothing else is marked, a line gets the first console message that refers to it.
  if (isCurrent(results) && marks.length === 0) {
    for (const { line, text } of results.console ?? []) {
      if (!line || marks.some((mark) => mark.line === line)) continue;
      marks.push({ file: "program", line, severity: "note", text });
    }
  }

  code.editor().showMarks(marks.filter(({ file, line }) => line && file === "program"));
  driver?.editor().showMarks(marks.filter(({ file, line }) => line && file === "driver"));
}

/** @param {ProgramReply} reply */
function showResults(reply) {
  state.results = reply;
  const { problem, console: output = [] } = reply;
  const inDriver = problem?.file === "driver";
  if (!isExercise) drawProblem(problem, (line) => (inDriver ? driver : code.editor())?.focus(line));

  const underlined = inDriver || isExercise ? undefined : problem;
  if (reply.source === code.text()) code.editor().showProblem(underlined, output);
  else code.editor().showProblem();
  driver?.editor().showProblem(inDriver && isCurrent(reply) ? problem : undefined);

  if (report) drawFencing(reply.fencing);
  drawConsole(output);
}

/** Draws the results again, in an editor that has replaced the text area. */
export function redraw() {
  showResults(state.results);
  refresh();
}

/**
 * Shows an exercise's grade, and records the attempt unless it is the sample solution.
 * @param {ProgramReply} reply
 * @param {boolean} requested Whether the learner pressed Check, as opposed to opening the page.
 */
function showGrade(reply, requested) {
  const isSample = normalize(reply.source).trim() === page.solution.trim();
  checks?.show(reply, isSample);
  if (frameElement) emit(parent, "lockstep-graded", { sample: isSample });

  const isAttempt = !isSample && (requested || reply.solved);
  if (!reply.source || !isAttempt) return;
  if (reply.solved) save(page.progress, "yes");
  emit(frameElement ? parent : window, "lockstep-attempt", {
    challenge: page.draft.replace("exercise=", ""),
    source: reply.source,
    met: Boolean(reply.solved),
  });
}

/**
 * Tells the Ask panel about the code, and what is wrong with it.
 * @returns {{code: string, otherCode: string[], check?: FailedCheck, run?: string}}
 */
export function describeCode() {
  const { results, checked } = state;
  const { problem } = results;
  const source = code.text();
  // The results may quote these, and the server keeps their strings from the tutor's model.
  const quotable = [results.source, checked.source, checked.driver?.source, driver?.own()];
  const otherCode = [...new Set(quotable)].flatMap((text) => (text && text !== source ? text : []));
  const check = checks?.failed() ?? report?.failed();
  const showsFailedCheck = check && results.run;
  const isEdited = normalize(results.source) !== source;
  if (!problem || showsFailedCheck || isEdited) return { code: source, otherCode, check };

  const { title: actual, message, advice: cause } = problem;
  const line = problem.file === "driver" ? 0 : problem.line;
  // The run is empty, because the picture may still show the last code that ran.
  return { code: source, otherCode, run: "", check: { actual, message, cause, line } };
}

// ---- Submitting ----

/**
 * Sends the code in the editors. It returns nothing if a later submission has replaced this one.
 * @param {"run" | "check"} action
 * @param {ProgramRequest} [options]
 */
async function submit(action, options) {
  state.inFlight?.abort();
  state.inFlight = new AbortController();
  const { signal } = state.inFlight;
  const ownDriver = driver?.own();
  markBusy(action);
  checks?.wait();

  const request = {
    source: code.text(),
    driver: ownDriver,
    link: state.ownLink ?? stateOf(stage).shown,
    checks: checks?.count,
    ...options,
  };
  const url = action === "check" ? `check${location.search}` : location.href;
  const reply = await post(request, signal, url);
  if (signal.aborted) return undefined;
  state.inFlight = undefined;
  markBusy();

  const usesGeneratedDriver = ownDriver === "" && driver?.own() === "";
  if (reply.source && usesGeneratedDriver) driver.show(reply.driver);
  if (reply.problem && reply.driver) driver?.unfold();
  if (reply.run || reply.check) saveLastRun(request.source, ownDriver);
  return reply;
}

/**
 * @param {boolean} requested Whether the learner pressed Run, and so expects playback.
 * @param {ProgramRequest} [options]
 */
export async function run(requested, options) {
  const reply = await submit("run", options);
  if (!reply) return;

  showResults(reply);
  if (isExercise) showGrade(reply, requested);
  if (reply.run) {
    state.ownLink = reply.run.link;
    state.showsProbe = false;
    const autoplay = requested && !reply.problem && !reply.checks;
    openRun(checks?.run() ?? reply.run, reply, autoplay);
  }
  refresh();
  if (!requested) return;

  const needsLineToBlame = reply.suspect && !isCurrent(state.checked);
  if (needsLineToBlame) checkLock(false);
  else if (report && reply.console && reply.driver === undefined) reveal("program-console");
  reveal(reply.problem ? problemId : "program-picture");
}

/** @param {boolean} requested Whether the learner pressed Check. If not, the picture and the console stay. */
export async function checkLock(requested) {
  const reply = await submit("check");
  if (!reply) return;

  if (requested) showResults(reply);
  const reachedServer = Boolean(reply.source);
  if (reachedServer) {
    state.checked = reply;
    if (reply.check) report?.show(reply.check);
    else report?.hide();
  }
  const finding = reply.check?.findings[0];
  const firstReplay = finding?.link ? finding : reply.run;
  if (firstReplay && requested) openProbe(firstReplay, false);
  refresh();

  if (finding) revealLine(finding);
  if (reply.check) byId("check-status").parentElement?.scrollTo(0, 0);
  if (requested) reveal(reply.problem ? "program-problem" : "check-status");
}

/** Grades the learner's last code again, and leaves the picture where the address has put it. */
async function restoreGrade() {
  const reply = await submit("run");
  if (reply) showGrade(reply, false);
  refresh();
}

/**
 * Returns the link for "Find a failure", running any edits first; nothing if they cannot run.
 * Where the page has a menu of scenarios, the link lacks whatever an earlier search has added to the
 * run in the picture. That run stays on screen, unless it is a probe.
 */
export async function runToSearch() {
  let link = state.opening?.link ?? stateOf(stage).shown;
  if (link !== state.shown.link || !isCurrent(state.shown) || state.showsProbe) {
    await run(false, { link });
    link = state.results.run?.link;
    if (!link) reveal(problemId);
  }
  if (!link || !find("#program-world")) return link;

  const reply = await post({ link, known: driver?.text() });
  return reply.run?.search ?? link;
}

/**
 * Share links to the run in the picture. If that has other code than the editor, such as a password
 * that has since been deleted, the dialog waits for a run of the code on screen.
 * @param {Event} click On the Share button, before the viewer hears of it.
 */
export async function shareCurrentCode(click) {
  if (isCurrent(state.shown)) return;
  click.stopPropagation();
  await run(false);

  if (state.opening && isCurrent(state.opening.code)) state.opening.shares = true;
  else if (isCurrent(state.shown)) sendCommand(stage, "share");
  else reveal(problemId);
}

// ---- The picture ----

/** Hides the picture that the page was served with, whose result is not about the learner's code. */
export function hidePlaceholder() {
  state.showsPlaceholder = true;
  refresh();
}

/** @param {boolean} playing */
function setPlaying(playing) {
  const isPlaying = stateOf(stage).mode === "playing";
  if (isPlaying !== playing) sendCommand(stage, "play"); // the command toggles
}

/**
 * Plays a run from its start, or opens it paused at its decisive moment.
 * @param {ProgramRun} run
 * @param {Code} runCode
 * @param {boolean} autoplay
 */
function openRun({ link, parent, at }, runCode, autoplay) {
  const plays = autoplay && !matchMedia("(prefers-reduced-motion: reduce)").matches;
  state.opening = { link, code: runCode, plays };
  setPlaying(false); // otherwise the new run would play on, past its decisive moment
  lockstepViewer.openRun({ link, parent, at: plays ? 0 : at });
  requestAnimationFrame(followStage); // no attribute changes if the run is already shown
}

/**
 * @param {CheckReplay} replay
 * @param {boolean} fromStart
 */
function openProbe({ link, at }, fromStart) {
  state.showsProbe = true;
  openRun({ link, at: fromStart ? 0 : at }, state.checked, fromStart);
}

/** @type {typeof openProbe} */
function playProbe(replay, fromStart) {
  openProbe(replay, fromStart);
  reveal("program-picture");
}

/** Follows the run in the picture, which also changes with faults, branches and history. */
export function followStage() {
  const link = stateOf(stage).shown;
  const previous = state.shown;
  const isNewRun = link !== previous.link;
  const opened = state.opening?.link === link ? state.opening : undefined;

  if (opened) {
    state.opening = undefined;
    state.shown = { link, source: opened.code.source, driver: opened.code.driver };
    if (opened.plays) setPlaying(true);
    if (opened.shares) sendCommand(stage, "share");
  } else if (isNewRun) {
    state.shown = { ...previous, link };
  }
  refresh(!isNewRun && !opened);

  const hasResults = opened && state.results.run?.link === link;
  if (isNewRun && !hasResults) loadShownRun(link, previous, opened);
}

/**
 * Fetches the code and the output of the run that has appeared in the picture.
 * @param {string | undefined} link
 * @param {ShownRun} previous The run before it.
 * @param {OpeningRun} [opened] Set if openRun put the run there.
 */
async function loadShownRun(link, previous, opened) {
  const resultsBefore = state.results;
  const reply = await post({ link, known: opened?.code.driver?.source ?? driver?.text() });
  if (state.shown.link !== link) return;

  state.shown = { link, source: reply.source, driver: reply.driver };
  state.showsProbe = Boolean(reply.probe);
  if (!state.showsProbe) state.ownLink = link;

  const isFirstRun = !previous.link;
  const ranHere = reply.source === lastRunSource();
  const draftContinuesRun = ranHere && code.resumesDraft;
  const isOtherCode = isFirstRun
    ? openedByLink && !draftContinuesRun
    : reply.source !== previous.source;
  const openedByReport = Boolean(opened && reply.probe);

  // The editors keep newer edits of the run's code, and the code that the report is about.
  if (reply.source && !state.inFlight && !openedByReport) {
    if (isOtherCode) code.replace(reply.source);
    const lacksDriver = !opened && !driver?.own() && normalize(reply.source) === code.text();
    const hasOtherDriver = normalize(reply.driver?.source) !== driver?.text();
    if ((isOtherCode || lacksDriver) && hasOtherDriver) driver?.show(reply.driver);
  }

  // The page's first run must not hide an error in the draft, nor a replay the check's own.
  const keepsResults = state.results !== resultsBefore || (isFirstRun && state.results.problem);
  if (!keepsResults) showResults(openedByReport ? { ...reply, problem: undefined } : reply);
  refresh();

  // A link holds only the run, so a probe's story and an exercise's grade are computed again.
  if (!isFirstRun || state.inFlight) return;
  // A check of newer edits would become the last run, and the next page would take this run for a stranger's.
  const editorHasItsCode = normalize(reply.source) === code.text();
  if (report && reply.probe && editorHasItsCode) await checkLock(false);
  if (isExercise && openedByLink && ranHere && isCurrent(reply)) restoreGrade();
  if (isOtherCode) revealPictureBelow(); // a link is about its run
}
