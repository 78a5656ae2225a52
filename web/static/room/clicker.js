// Next and Previous, which follow the chosen rows of the outline, and each figure's stops and switch.
import { isDemoStarting, needsDemoKey, offeredRow, startOfferedDemo, stopDemo, wasTried } from "./demo.js";
import { all, find, onAction, say, stage } from "./dom.js";
import { captionTime, currentPredictions, inRounds, inShop, isVariant, redlockStep, redlockSteps, waypoints } from "./guide.js";
import { addressOf, currentSlide, isChosen, rows, showsText, slides } from "./outline.js";
import { inRoomScene, onScene, sceneTemplate } from "./scene.js";
import { act, changed, onChange, state } from "./state.js";
import { recall, remember } from "./tab-memory.js";
import { offerTopics } from "./topics.js";
import { inWhatIf } from "./what-if.js";

/** @typedef {import("./frames.js").Poll} Poll */
/** @typedef {{label: string, run: () => unknown}} Move What a press of Next will do. */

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
let lessonScene = Number((currentSlide() ?? slides[0])?.dataset.index);
export const inExtraScene = () => Boolean(sceneTemplate()?.hasAttribute("data-extra"));
onScene(() => {
  if (!inExtraScene()) lessonScene = Number(document.body.dataset.scene);
});

export const leaveExtraScene = async () => inExtraScene() && step({ do: "scene", index: lessonScene });

/**
 * A room from an earlier release may have asked a quiz option by option, as QUIZ/1, QUIZ/2 and so on.
 * @param {HTMLElement} question
 */
const isUnasked = ({ dataset }) => !state.own?.asked?.some((id) => `${id}/`.startsWith(`${dataset.key}/`));

/** @param {string} [scene] */
const switchMemory = (scene = document.body.dataset.scene) => `switch.${scene}`;

/**
 * Shows a slide. A figure starts at its first stop.
 * @param {{dataset: DOMStringMap}} slide
 */
export function enterSlide(slide) {
  const { name, index } = slide.dataset;
  if (!name) remember(switchMemory(index), "");
  return step({ do: "slide", ...addressOf(slide), on: !name });
}

/**
 * @param {string | undefined} question
 * @returns {Move}
 */
export const ask = (question) => ({
  label: rows.find(({ dataset }) => dataset.key === question && dataset.kind !== "figure")?.dataset.label ?? say("room.poll.predict"),
  run: () => step({ do: "poll-ask", predict: question }),
});

/**
 * A prediction is asked at its stop instead.
 * @param {HTMLElement} row
 */
function isDue(row) {
  const { kind, name = "" } = row.dataset;
  return isChosen(row) && kind !== "predict" && (kind !== "quiz" || isUnasked(row)) && (kind !== "demo" || !wasTried(name));
}

/** @param {HTMLElement} row */
const dueAfter = (row) => rows.slice(rows.indexOf(row) + 1).find(isDue);

/**
 * Returns the move to the next slide, quiz or demo.
 * @param {HTMLElement | undefined} from
 * @returns {Move}
 */
function leave(from) {
  if (!from) return { label: say("room.resume"), run: leaveExtraScene };
  const row = dueAfter(from);
  if (!row) return { label: say("room.next.end"), run: offerTopics };
  const { kind, key, name = "", label = "" } = row.dataset;
  if (kind === "quiz") return ask(key);
  if (kind === "demo") return { label: needsDemoKey() ? leave(row).label : label, run: async () => await startOfferedDemo(name) || leave(row).run() };
  return { label, run: () => enterSlide(row) };
}

/**
 * Returns the move from a demo's conclusion. The outline's next slide replaces it. After a
 * demo that was started from the panel, the lesson continues where it was.
 * @returns {Move}
 */
export function leaveDemo() {
  const row = offeredRow();
  const next = row && dueAfter(row);
  return next && slides.includes(next) ? leave(row) : { label: say("room.resume"), run: stopDemo };
}

async function previousSlide() {
  const current = currentSlide();
  const slide = current && slides.slice(0, slides.indexOf(current)).findLast(isChosen);
  await (slide ? step({ do: "slide", ...addressOf(slide) }) : leaveExtraScene());
}

function atSceneEnd() {
  if (redlockStep() >= 0 && !inWhatIf()) return redlockStep() === redlockSteps && stage.dataset.mode !== "playing";
  const time = captionTime();
  return stage.dataset.mode === "ended" || isVariant() || (time >= 0 && waypoints().every((t) => t <= time));
}

/** Returns the figure's switch, if its runs can be loaded. */
const figureSwitch = () => (find(".control-error:not([hidden])") ? null : find(".control-switch"));

/** Reports whether the clicker has switched the figure's cure off and on again. */
const restoredCure = () => recall(switchMemory()) !== "";

async function flipSwitch() {
  const before = position();
  remember(switchMemory(), "");
  figureSwitch()?.click();
  await movedFrom(before);
}

async function restoreCure() {
  if (await step({ do: "resume" })) remember(switchMemory(), "yes");
}

/**
 * Returns the move from a figure's last stop. It flips the switch, and flips it back if that has
 * made the outcome worse, so that the slide ends on the cure.
 * @returns {Move}
 */
function finishFigure() {
  const label = say("room.next.switch", { name: figureSwitch()?.textContent });
  if (figureSwitch() && !isVariant() && !restoredCure()) return { label, run: flipSwitch };
  if (figureSwitch() && find(".scene-control[data-worse]")) return { label, run: restoreCure };
  return leave(currentSlide());
}

const approachesStop = () => stage.dataset.mode === "playing" && waypoints().includes(captionTime());

/**
 * Plays to the next stop or, outside a lesson's run, the next beat. On the way to a stop, it skips there.
 * @returns {Move}
 */
function playOn() {
  const time = captionTime();
  if (approachesStop()) return { label: say("room.next.skip"), run: () => lockstepViewer.send("present", stage, time, false) };
  if (redlockStep() === redlockSteps && !inWhatIf()) return { label: say("room.next.step"), run: () => {} }; // it is about to end
  if (time < 0 || redlockStep() >= 0) return { label: say("room.next.step"), run: () => find(".stage [data-do=next]")?.click() };
  const stop = waypoints().find((t) => t > time) ?? time;
  const label = find(`.room-caption [data-at="${stop}"]`)?.textContent ?? say("room.next.step");
  return { label, run: () => lockstepViewer.send("present", stage, stop, true) };
}

/**
 * Presses the button that leads on in the rounds. Taps and cards are the class's choice.
 * @returns {Move}
 */
function playRounds() {
  const move = all(".moves :is(.btn-main, .after-timeline, .repair-card)").find((element) => element.checkVisibility());
  if (move?.matches(".btn")) return { label: move.firstChild?.textContent ?? "", run: () => move.click() };
  return move || stage.dataset.phase === "waiting" ? { label: "", run: () => {} } : leave(currentSlide());
}

/** @returns {Move} */
function forward() {
  const prediction = currentPredictions().find(isUnasked);
  if (showsText()) return leave(currentSlide());
  if (inRounds()) return playRounds();
  if (inShop()) return { label: say("room.next.play"), run: () => find(".stage [data-do=play]")?.click() };
  if (inWhatIf() && (atSceneEnd() || stage.dataset.lastBeat === "true")) return { label: say("room.resume"), run: () => step({ do: "resume" }) };
  if (approachesStop()) return playOn();
  if (prediction) return ask(prediction.dataset.key);
  return atSceneEnd() ? finishFigure() : playOn();
}

async function back() {
  const time = captionTime();
  const previous = waypoints().findLast((t) => t < time);
  const scrubber = /** @type {HTMLInputElement} */ (find("[data-part=scrubber]"));
  if (showsText()) await previousSlide();
  else if (redlockStep() > 0) find(".stage [data-do=back]")?.click();
  else if (isVariant()) await step({ do: "resume" });
  else if (time < 0 && scrubber.value !== scrubber.min) find(".stage [data-do=back]")?.click();
  else if (restoredCure() && atSceneEnd()) await flipSwitch();
  else if (previous === undefined || redlockStep() === 0) await previousSlide();
  else lockstepViewer.send("present", stage, previous, false);
}

/** @param {Poll} poll */
const predictionOf = (poll) => all(".room-prediction").find(({ dataset }) => dataset.key === poll.question);

/**
 * Reports whether the class has yet to see the event that answers a prediction. The scene does not
 * play past another prediction, which it could give away.
 * @param {Poll} poll
 */
function awaitsOutcome(poll) {
  const prediction = predictionOf(poll);
  if (!prediction || poll.right !== undefined || showsText() || captionTime() < 0) return false;
  const decided = Number(prediction.dataset.decided) || Infinity;
  const another = currentPredictions().some((other) => other !== prediction && isUnasked(other));
  return approachesStop() || (captionTime() < decided && !atSceneEnd() && !another);
}

/** The clicker must not move through scenes that a task's instructions cover. */
const showsTask = () => Boolean(state.room.screen?.task) && !inExtraScene() && !stage.dataset.live;

/** @type {Move} The results cover the projector, so they go before the outcome plays. */
export const hideResults = { label: say("room.desk.poll.hide"), run: () => step({ do: "poll-show", on: false }) };

/** @param {Poll} poll */
async function reveal(poll) {
  if (poll.phase === "talk" && !await step({ do: "poll-close" })) return;
  if (!poll.shown && !await step({ do: "poll-show", on: true })) return;
  if (poll.graded) await step({ do: "poll-reveal", on: true });
}

/**
 * Ends the round, plays the outcome, reveals the results or closes the poll, whichever is next.
 * @param {Poll} poll
 * @returns {Move}
 */
export function advancePoll(poll) {
  if (poll.phase === "open") return { label: say("room.desk.poll.close"), run: () => step({ do: "poll-close" }) };
  if (awaitsOutcome(poll)) return poll.shown ? hideResults : playOn();
  if (poll.graded ? poll.right === undefined : !poll.shown) {
    return { label: say(poll.graded ? "room.desk.poll.reveal" : "room.desk.poll.show"), run: () => reveal(poll) };
  }
  const continues = !stage.dataset.live && !showsTask() && (poll.predict || (poll.question && (showsText() || atSceneEnd())));
  return {
    label: continues ? forward().label : say("room.desk.poll.end"),
    run: async () => await step({ do: "poll-end" }) && continues && forward().run(),
  };
}

/**
 * Undoes the last press of a poll. A poll that has given its answer away is closed instead of reopened.
 * @param {Poll} poll
 * @param {(() => unknown) | false} rewind Steps back through the outcome, if the picture is past the question.
 */
export async function undoPoll(poll, rewind) {
  if (poll.right !== undefined || poll.shown) {
    if (poll.right !== undefined) await step({ do: "poll-reveal", on: false });
    if (poll.shown) await step({ do: "poll-show", on: false });
  } else if (rewind && poll.phase !== "open") {
    await rewind();
  } else {
    await step({ do: poll.undoable ? "poll-undo" : "poll-end" });
  }
}

/** @param {Poll} poll */
function isPastQuestion(poll) {
  const prediction = predictionOf(poll);
  return prediction !== undefined && !showsText() && (captionTime() < 0 || captionTime() > Number(prediction.dataset.at));
}

const simulationClicker = {
  ready: () => (showsTask() ? Boolean(state.room.poll) : showsText() || (stage.dataset.captionTime !== undefined && stage.dataset.mode !== "waiting")),
  next: () => (state.room.poll ? advancePoll(state.room.poll) : forward()),
  previous: () => (state.room.poll ? undoPoll(state.room.poll, isPastQuestion(state.room.poll) && back) : back()),
};

let clicker = simulationClicker;

/**
 * Lets a page without a simulation define its own steps.
 * @param {typeof simulationClicker} replacement
 */
export const setClicker = (replacement) => { clicker = replacement; };

let busy = false;

const acceptsPress = () => !busy && !isDemoStarting() && clicker.ready() && state.room.scene && inRoomScene();

export const nextLabel = () => (acceptsPress() ? clicker.next().label : "");

/**
 * Ignores presses while a command or a run is in flight.
 * @param {() => unknown} move
 */
async function press(move) {
  if (!acceptsPress()) return;
  busy = true;
  try {
    await move();
  } finally {
    busy = false;
    changed();
  }
}

onAction("next", () => press(() => clicker.next().run()));
onAction("previous", () => press(clicker.previous));
