// Next and Previous, which follow the lesson: each scene's stops and predictions, then its
// quizzes, and finally the live demo and the summary.
import { isDemoStarting, startOfferedDemo } from "./demo.js";
import { screenSettings, setScreen } from "./desk.js";
import { all, find, onAction, part, stage } from "./dom.js";
import { captionTime, currentPredictions, inFoldedScene, isIncluded, isVariant, waypoints } from "./guide.js";
import { inRoomScene, onScene, sceneTemplate } from "./scene.js";
import { act, onChange, state } from "./state.js";

const updateTimeoutMs = 1_000;

function position() {
  const { scene, poll } = state.room;
  return JSON.stringify([scene?.index, poll?.id, poll?.phase, Boolean(poll?.shown), poll?.right]);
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
  await new Promise((resolve) => {
    checkUpdate = () => position() !== before && resolve(undefined);
    checkUpdate();
    setTimeout(resolve, updateTimeoutMs);
  });
  return true;
}

/** The clicker returns to this scene from one that is not part of the lesson. */
let lessonScene = find(`template[data-scene="${document.body.dataset.scene}"][data-extra]`) ? 0 : Number(document.body.dataset.scene);
export const inExtraScene = () => Boolean(sceneTemplate()?.hasAttribute("data-extra"));
onScene(() => {
  if (!inExtraScene()) lessonScene = Number(document.body.dataset.scene);
});

export const leaveExtraScene = async () => inExtraScene() && step({ do: "scene", index: lessonScene });

/**
 * @param {1 | -1} direction
 * @returns {Promise<boolean>} false if the lesson has no further scene in that direction
 */
async function changeScene(direction) {
  const scenes = all("template[data-scene]").filter(isIncluded).map(({ dataset }) => Number(dataset.scene));
  const adjacent = direction > 0 ? scenes.find((i) => i > lessonScene) : scenes.findLast((i) => i < lessonScene);
  const index = inExtraScene() ? lessonScene : adjacent;
  if (index !== undefined) await step({ do: "scene", index });
  return index !== undefined;
}

/** @param {HTMLElement} question */
const isUnasked = ({ dataset }) => !state.own?.asked?.includes(dataset.id ?? "");

/** Asks the scene's next quiz. After the last one, moves to the next scene, the demo or the summary. */
async function finishScene() {
  const quizzes = /** @type {HTMLElement[]} */ ([...sceneTemplate()?.content.querySelectorAll("[data-quiz]") ?? []]);
  const quiz = quizzes.find((element) => isUnasked(element) && (isIncluded(element) || inFoldedScene()));
  if (quiz) await step({ do: "poll-open", predict: quiz.dataset.id });
  else if (!await changeScene(1) && !await startOfferedDemo() && part("summary")) await setScreen({ summary: true });
}

function atSceneEnd() {
  const time = captionTime();
  return stage.dataset.mode === "ended" || isVariant() || (time >= 0 && waypoints().every((t) => t <= time));
}

/** Moves to the next stop or, outside a lesson's run, to the next key event. */
async function forward() {
  if (screenSettings().summary) return;
  const time = captionTime();
  const prediction = currentPredictions().find(isUnasked);
  if (stage.dataset.mode === "playing" && waypoints().includes(time)) lockstepViewer.send("present", stage, time, false); // skip the animation
  else if (prediction) await step({ do: "poll-open", predict: prediction.dataset.id });
  else if (atSceneEnd()) await finishScene();
  else if (time < 0) find(".stage [data-do=next]")?.click();
  else lockstepViewer.send("present", stage, waypoints().find((t) => t > time) ?? time, true);
}

async function back() {
  const time = captionTime();
  const previous = waypoints().findLast((t) => t < time);
  const scrubber = /** @type {HTMLInputElement} */ (find("[data-part=scrubber]"));
  if (screenSettings().summary) await setScreen({ summary: false });
  else if (time < 0 && scrubber.value !== scrubber.min) find(".stage [data-do=back]")?.click();
  else if (previous === undefined) await changeScene(-1);
  else lockstepViewer.send("present", stage, previous, false);
}

/** The clicker must not move through scenes that a task's instructions cover. */
const showsTask = () => Boolean(state.room.screen?.task) && !inExtraScene() && !stage.dataset.live;

/**
 * Ends the round, reveals the results or closes the poll, whichever is next.
 * @param {import("./frames.js").Poll} poll
 */
export async function advancePoll(poll) {
  if (poll.phase === "open") {
    await step({ do: "poll-close" });
  } else if (poll.graded ? poll.right === undefined : !poll.shown) {
    if (poll.phase === "talk" && !await step({ do: "poll-close" })) return;
    if (!poll.shown && !await step({ do: "poll-show", on: true })) return;
    if (poll.graded) await step({ do: "poll-reveal", on: true });
  } else if (await step({ do: "poll-end" }) && !stage.dataset.live && !showsTask() && (poll.predict || (poll.question && atSceneEnd()))) {
    await forward();
  }
}

const simulationClicker = {
  ready: () => (showsTask() ? Boolean(state.room.poll) : stage.dataset.captionTime !== undefined && stage.dataset.mode !== "waiting"),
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
