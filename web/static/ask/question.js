// Sends a question, with what the learner is looking at, and shows the answer. It announces every
// question with the event "lockstep:ask", so that ask-model can offer a language model's answer too.
import { create } from "../../lib/dom.js";
import { emit } from "../../lib/events.js";
import { stateOf } from "../../lib/figure.js";
import { localKeys, readLocal } from "../../lib/saved.js";
import { setChainSubject, showAnswer } from "./answer.js";
import { base, input, panel, part, phrases, setTall } from "./elements.js";
import { revealPicture, viewerOf, visibleHeight, wasUsedLast } from "./figures.js";
import { failureHeadline, runFailed } from "./help.js";
import { isSearching } from "./panel.js";
import { currentTask, readProse, readTask, sectionOf } from "./screen.js";

/** @import { Answer } from "./answer.js" */
/** @import { TaskReport } from "./screen.js" */

/** @type {AbortController | undefined} */
let inFlight;
let lastQuestion = "";

/** Returns the quizzes and predictions that the learner has answered, as LESSON/ID. */
function answeredQuestions() {
  return localKeys().flatMap((key) => {
    const match = /^lockstep\.lesson\.(.+)\.answer\.([^.]+)$/.exec(key);
    return match && readLocal(key) ? [`${match[1]}/${match[2]}`] : [];
  });
}

/**
 * Reports whether a failure, and not the learner, chose the event on screen: the failing run is
 * playing, has stopped at its result, or replays a failed check.
 * @param {Element | undefined} figure
 * @param {TaskReport} report
 */
function showsFailure(figure, report) {
  if (!figure) return false;
  if (figure.matches(".stage") && report.check && !wasUsedLast(figure)) return true;
  const { mode, story } = stateOf(figure);
  return (mode === "playing" || story === "rests") && failureHeadline() !== "";
}

/**
 * @param {string} question
 * @param {Element | undefined} figure
 * @param {TaskReport} report
 */
function buildRequest(question, figure, report) {
  const [lesson, block] = phrases.place.split("/");
  /** @type {import("../bridge/main.js").Selection} The viewer fills it in. */
  const selection = {};
  if (figure) viewerOf(figure)?.send("read-selection", figure, selection);
  return {
    question,
    lesson,
    section: block || (!question && figure?.id) || sectionOf(),
    answered: answeredQuestions(),
    failed: runFailed(),
    inView: Boolean(figure && visibleHeight(figure) > 0),
    reading: question && !report.task ? readProse() : undefined,
    ...selection,
    ...report,
  };
}

/**
 * A request that fails becomes an answer that says so.
 * @param {object} request
 * @param {AbortSignal} signal
 * @returns {Promise<Answer>}
 */
async function post(request, signal) {
  try {
    const headers = { "Content-Type": "application/json" };
    const body = JSON.stringify(request);
    const response = await fetch(new URL("ask", base), { method: "POST", headers, body, signal });
    return { title: phrases.serverError, ...(await response.json()) };
  } catch (error) {
    const isErrorPage = error instanceof SyntaxError; // it is not JSON
    return { title: isErrorPage ? phrases.serverError : phrases.offline };
  }
}

/** Clears the last answer, and returns an empty slot for the model's. */
function showWaiting() {
  const slot = create("div", {});
  part("slot").replaceChildren(slot);
  part("hints").replaceChildren(); // they stay open on the page, and would push the answer out of view
  setChainSubject(undefined);
  showAnswer({ title: phrases.waiting });
  return slot;
}

/**
 * @param {Answer} answer
 * @param {Element | undefined} figure
 * @param {string | undefined} run The run that the question was about.
 */
function showReply(answer, figure, run) {
  if (answer.steps) {
    const figureNote = figure?.querySelector(".model-note")?.textContent;
    answer.note = [figureNote, answer.note].filter(Boolean).join("\n");
  }
  // A learner who asks about the task on screen is not looking for a production problem.
  if (answer.screen && !isSearching()) answer.symptoms = undefined;
  showAnswer(answer);
  part("form").parentElement?.scrollTo(0, 0);
  if (!answer.steps || !figure) return;

  const isOnlyChain = !answer.hits && !answer.screen;
  if (isOnlyChain && !panel.hidden) revealPicture(figure);
  setChainSubject({ figure, run });
}

/**
 * @param {string} question Empty for "Why did this happen?".
 * @param {Element | undefined} figure
 * @param {boolean} [aboutVerdict] Asks about the run's result, whichever event is on screen.
 */
export async function ask(question, figure, aboutVerdict = false) {
  // In a lesson, a plain "Why?" is about a scene, and not about the task beside it.
  const includesTask = question || aboutVerdict || figure?.matches(".stage");
  const report = includesTask ? readTask(currentTask()) : {};
  const ignoresPlayhead = aboutVerdict || showsFailure(figure, report);

  if (!question && input.value.trim() === lastQuestion) input.value = "";
  lastQuestion = question;
  setTall(isSearching());
  inFlight?.abort();
  inFlight = new AbortController();
  const { signal } = inFlight;

  const request = buildRequest(question, figure, report);
  if (ignoresPlayhead && !request.hidden) request.event = request.since = undefined;
  const slot = showWaiting();
  emit(panel, "lockstep:ask", { request, slot, signal }, { bubbles: true });

  const answer = await post(request, signal);
  if (!signal.aborted) showReply(answer, figure, request.run);
}
