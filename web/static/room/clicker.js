// Next and Previous, which follow the lesson: its slides and quizzes, each figure's stops,
// predictions and switch, and finally the live demo and the summary.
import { isDemoStarting, startOfferedDemo } from "./demo.js";
import { screenSettings, setScreen } from "./desk.js";
import { all, find, onAction, part, stage } from "./dom.js";
import { captionTime, currentPredictions, inFoldedScene, inShop, isIncluded, isVariant, waypoints } from "./guide.js";
import { inRoomScene, onScene, sceneTemplate } from "./scene.js";
import { addressOf, showsText, slidePosition, slides } from "./slides.js";
import { act, onChange, state } from "./state.js";
import { offerTopics } from "./topics.js";
import { inWhatIf } from "./what-if.js";

const updateTimeoutMs = 1_000;

function position() {
  const { scene, run, screen, poll } = state.room;
  return JSON.stringify([scene?.index, run?.n, screen?.slide, poll?.id, poll?.phase, Boolean(poll?.shown), poll?.right]);
}

/** @type {(() => void) | undefined} */
let checkUpdate;
onChange(() => checkUpdate?.());

/**
 * Sends a command and waits for its effect. The acknowledgement can arrive first, and a
 * quick second press would then act on the previous poll.
 * @param {import("./frames.js").Command} command
 */
async function step(command) {
  const before = position();
  if (!await act(command)) return false;
  await movedFrom(before);
  return true;
}

/** @param {string} before */
const movedFrom = (before) => new Promise((resolve) => {
  checkUpdate = () => position() !== before && resolve(undefined);
  checkUpdate();
  setTimeout(resolve, updateTimeoutMs);
});

/** The clicker returns to this scene from one that is not part of the lesson. */
let lessonScene = Number(slides[Math.max(slidePosition(), 0)]?.dataset.index);
export const inExtraScene = () => Boolean(sceneTemplate()?.hasAttribute("data-extra"));
onScene(() => {
  if (!inExtraScene()) lessonScene = Number(document.body.dataset.scene);
});

export const leaveExtraScene = async () => inExtraScene() && step({ do: "scene", index: lessonScene });

/** @param {HTMLElement} question */
const isUnasked = ({ dataset }) => !state.own?.asked?.includes(dataset.id ?? "");

/**
 * Returns the scene's next quiz, unless the lesson asks it after a later slide.
 * @param {HTMLElement[]} later
 */
function dueQuiz(later) {
  const sceneEnd = later.findIndex(({ dataset }) => dataset.index !== document.body.dataset.scene);
  const waiting = later.slice(0, sceneEnd < 0 ? undefined : sceneEnd).flatMap(({ dataset }) => dataset.quizzes?.split(" "));
  const quizzes = /** @type {HTMLElement[]} */ ([...sceneTemplate()?.content.querySelectorAll("[data-quiz]") ?? []]);
  return quizzes.find((quiz) => isUnasked(quiz) && (isIncluded(quiz) || inFoldedScene()) && !waiting.includes(quiz.dataset.quiz));
}

/** Moves to the next quiz or slide. After the last one come the demo and the summary. */
async function finishSlide() {
  if (await leaveExtraScene()) return;
  const later = slides.slice(slidePosition() + 1).filter(isIncluded);
  const quiz = dueQuiz(later);
  if (quiz) await step({ do: "poll-open", predict: quiz.dataset.id });
  else if (later.length > 0) await step({ do: "slide", ...addressOf(later[0]), on: !later[0].dataset.name });
  else if (await startOfferedDemo()) return;
  else if (part("summary")) await setScreen({ summary: true });
  else offerTopics();
}

async function previousSlide() {
  if (await leaveExtraScene()) return;
  const slide = slides.slice(0, slidePosition()).findLast(isIncluded);
  if (slide) await step({ do: "slide", ...addressOf(slide) });
}

function atSceneEnd() {
  const time = captionTime();
  return stage.dataset.mode === "ended" || isVariant() || (time >= 0 && waypoints().every((t) => t <= time));
}

/** Returns the figure's switch, if it is yet to be shown and its runs can be loaded. */
const unusedSwitch = () => (isVariant() || find(".control-error:not([hidden])") ? null : find(".control-switch"));

async function flipSwitch() {
  const before = position();
  unusedSwitch()?.click();
  await movedFrom(before);
}

const approachesStop = () => stage.dataset.mode === "playing" && waypoints().includes(captionTime());

/** Plays to the next stop or, outside a lesson's run, the next beat. On the way to a stop, it skips there. */
function playOn() {
  const time = captionTime();
  if (approachesStop()) lockstepViewer.send("present", stage, time, false);
  else if (time < 0) find(".stage [data-do=next]")?.click();
  else lockstepViewer.send("present", stage, waypoints().find((t) => t > time) ?? time, true);
}

async function forward() {
  const prediction = currentPredictions().find(isUnasked);
  if (screenSettings().summary) offerTopics();
  else if (showsText()) await finishSlide();
  else if (inShop()) find(".stage [data-do=play]")?.click();
  else if (inWhatIf() && (atSceneEnd() || stage.dataset.lastBeat === "true")) await step({ do: "resume" });
  else if (approachesStop()) playOn();
  else if (prediction) await step({ do: "poll-open", predict: prediction.dataset.id });
  else if (!atSceneEnd()) playOn();
  else if (unusedSwitch()) await flipSwitch();
  else await finishSlide();
}

async function back() {
  const time = captionTime();
  const previous = waypoints().findLast((t) => t < time);
  const scrubber = /** @type {HTMLInputElement} */ (find("[data-part=scrubber]"));
  if (screenSettings().summary) await setScreen({ summary: false });
  else if (showsText()) await previousSlide();
  else if (isVariant()) await step({ do: "resume" });
  else if (time < 0 && scrubber.value !== scrubber.min) find(".stage [data-do=back]")?.click();
  else if (previous === undefined) await previousSlide();
  else lockstepViewer.send("present", stage, previous, false);
}

/**
 * Reports whether the class has yet to see the event that answers a prediction. The scene does not
 * play past another prediction, which it could give away.
 * @param {import("./frames.js").Poll} poll
 */
function awaitsOutcome(poll) {
  const prediction = all(".room-prediction").find(({ dataset }) => dataset.id === poll.question);
  if (!prediction || poll.right !== undefined || showsText() || captionTime() < 0) return false;
  const decided = Number(prediction.dataset.decided) || Infinity;
  const another = currentPredictions().some((other) => other !== prediction && isUnasked(other));
  return approachesStop() || (captionTime() < decided && !atSceneEnd() && !another);
}

/** The clicker must not move through scenes that a task's instructions cover. */
const showsTask = () => Boolean(state.room.screen?.task) && !inExtraScene() && !stage.dataset.live;

/**
 * Ends the round, plays the outcome, reveals the results or closes the poll, whichever is next.
 * @param {import("./frames.js").Poll} poll
 */
export async function advancePoll(poll) {
  if (poll.phase === "open") {
    await step({ do: "poll-close" });
  } else if (awaitsOutcome(poll)) {
    playOn();
  } else if (poll.graded ? poll.right === undefined : !poll.shown) {
    if (poll.phase === "talk" && !await step({ do: "poll-close" })) return;
    if (!poll.shown && !await step({ do: "poll-show", on: true })) return;
    if (poll.graded) await step({ do: "poll-reveal", on: true });
  } else if (await step({ do: "poll-end" }) && !stage.dataset.live && !showsTask() && (poll.predict || (poll.question && (showsText() || atSceneEnd())))) {
    await forward();
  }
}

const simulationClicker = {
  ready: () => (showsTask() ? Boolean(state.room.poll) : showsText() || (stage.dataset.captionTime !== undefined && stage.dataset.mode !== "waiting")),
  next: () => (state.room.poll ? advancePoll(state.room.poll) : forward()),
  previous: back,
};

let clicker = simulationClicker;

/**
 * Lets a page without a simulation define its own steps.
 * @param {typeof simulationClicker} replacement
 */
export const setClicker = (replacement) => { clicker = replacement; };

let busy = false;

/**
 * Ignores presses while a command or a run is in flight.
 * @param {() => Promise<void>} move
 */
function press(move) {
  if (busy || isDemoStarting() || !clicker.ready() || !state.room.scene || !inRoomScene()) return;
  busy = true;
  move().finally(() => { busy = false; });
}

onAction("next", () => press(clicker.next));
onAction("previous", () => press(clicker.previous));
