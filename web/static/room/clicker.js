// Next and Previous. press.js decides what they do, and this module runs its commands.
import { watchAttributes } from "../../lib/dom.js";
import { emit } from "../../lib/events.js";
import { sendCommand, stateOf, watchState } from "../../lib/figure.js";
import { play } from "./ballot-presenter.js";
import {
  inDemo,
  isDemoStarting,
  markSkipped,
  markTried,
  shownDemo,
  startOfferedDemo,
  stopDemo,
  wasTried,
} from "./demo.js";
import { onAction, part, say, stage } from "./dom.js";
import { operateLive } from "./live.js";
import { onlyScrolls, scrollNote } from "./long-notes.js";
import { isPressing, withoutPresses } from "./moves.js";
import { goTo, leaveExtraScene, position, step } from "./navigation.js";
import { idOf, lesson } from "./outline.js";
import { progress } from "./position.js";
import { atOutcome, press } from "./press.js";
import { foldPreparation } from "./present.js";
import { onScene } from "./scene.js";
import { isCurrent, isStageReady, snapshot } from "./snapshot.js";
import { onChange, report, state } from "./state.js";
import { announce, onAnnouncement, recall, remember } from "./tab-memory.js";
import { isIncomplete, steps } from "./talk.js";
import { offerTopics } from "./topics.js";

/** @typedef {import("./press-types.js").Command} Command */

// ---- Running commands ----

/**
 * Starts a demo. If that fails for another reason than a missing key or connection, the room shows
 * its earlier run.
 * @param {import("./talk.js").Step} demo
 */
async function startDemo(demo) {
  if (await startOfferedDemo(demo.row)) return true;

  const { refusal } = state;
  const hasEarlierRun = Boolean(demo.row.dataset.name);
  const mayHaveStarted = refusal === "gone";
  if (wasTried(idOf(demo.row)) && hasEarlierRun && !mayHaveStarted) {
    const shown = await goTo(demo, false);
    if (shown) report(refusal); // the move has cleared it
  }
  return false;
}

/**
 * @param {Extract<Command, {demo: string}>} command
 * @returns {Promise<boolean> | boolean}
 */
function runDemo(command) {
  if (command.demo === "stop") return stopDemo();
  const demo = steps()[command.step];
  if (command.demo === "start") return startDemo(demo);
  markSkipped(idOf(demo.row));
  return true;
}

/** @type {(command: Command) => command is import("./frames.js").Command} */
const isForRoom = (command) => "do" in command;

/**
 * @param {Command} command
 * @returns {unknown} false, or a promise of it, for a refusal
 */
function execute(command) {
  if (isForRoom(command)) return step(command);
  if ("tell" in command) return sendCommand(stage, command.tell);
  if ("goTo" in command) return goTo(steps()[command.goTo], command.animate);
  if ("expect" in command) return remember("expects-outcome", state.room.poll?.id ?? "");
  if ("play" in command) return play(command.play);
  if ("side" in command) return emit(stage, "lockstep-side", command.side);
  if ("demo" in command) return runDemo(command);
  if ("live" in command) return operateLive(command.live);
  return command.leave === "run" ? leaveExtraScene() : offerTopics();
}

/**
 * Runs commands in order, and stops at a refusal.
 * @param {Command[]} commands
 */
export async function run(commands) {
  if (isPressing()) return;
  await withoutPresses(async () => {
    for (const command of commands) {
      const result = await execute(command);
      if (result === false) break;
    }
  });
}

// ---- Taking presses ----

const ignoresPress = () => isPressing() || isDemoStarting() || !isCurrent();

/** @param {"next" | "previous"} direction */
const decide = (direction) => (ignoresPress() ? undefined : press(direction, ...snapshot()));

function readiness() {
  if (isPressing()) return "pressing";
  const holdsNext = stateOf(stage).live && decide("next")?.held;
  return ignoresPress() || !isStageReady() || holdsNext ? "waiting" : "ready";
}

/** Publishes in data-clicker whether a press would count now. */
function publish() {
  const clicker = readiness();
  if (document.body.dataset.clicker !== clicker) document.body.dataset.clicker = clicker;
}

onChange(publish);
onScene(publish);
watchState(stage, ["mode", "captionTime", "live", "behind"], publish);
const demoNotice = part("demo-starting");
if (demoNotice) watchAttributes(demoNotice, ["hidden"], publish);

/** @type {(label: string | import("./press-types.js").Label) => string} */
function wordsOf(label) {
  if (typeof label === "string") return label;
  if ("text" in label) return label.text;
  const values = Object.entries(label.values ?? {}).map(([name, value]) => [name, wordsOf(value)]);
  return say(label.phrase, Object.fromEntries(values));
}

/** Returns the words of the Next line, and whether that press is about a demo. */
export function upcoming() {
  const { label = "", commands = [] } = decide("next") ?? {};
  if (onlyScrolls("next", commands)) return { words: say("room.next.scroll"), isDemo: false };
  return { words: wordsOf(label), isDemo: commands.some((command) => "demo" in command) };
}

export const offersAnotherVote = () => Boolean(decide("next")?.voteAgain);

/** Returns how many presses the talk takes, and how many of them are done, if that is known. */
export function presses() {
  const { done, total } = progress(...snapshot());
  return { total, done: isCurrent() ? done : undefined };
}

onAction("next", () => {
  const { commands, held } = decide("next") ?? {};
  if (!commands) return;
  if (held && !onlyScrolls("next", commands)) return;
  if (scrollNote("next", commands)) return;
  foldPreparation();
  announce("press");
  run(commands);
});
onAction("previous", () => {
  const commands = decide("previous")?.commands;
  if (scrollNote("previous", commands) || !commands) return;
  announce("press");
  run(commands);
});
onAction("vote-again", () => run(decide("next")?.voteAgain ?? []));

// ---- Revealing a prediction's answer ----
//
// The press that plays a prediction's outcome also reveals its answer, but only once the picture
// has arrived. Until then, the window that took the press keeps the poll's ID in "expects-outcome".

/** A demo's answer and its events travel separately, and the answer can arrive one batch earlier. */
const demoEventsDelayMs = 250;

const forgetOutcome = () => remember("expects-outcome", "");

/** Returns the commands that reveal the answer, or none if it is not due. */
function dueCommands() {
  if (isPressing() || recall("expects-outcome") !== state.room.poll?.id) return [];
  return state.status === "open" && isCurrent() ? atOutcome(...snapshot()) : [];
}

function revealIfDue() {
  const commands = dueCommands();
  if (commands.length === 0) return;
  forgetOutcome();
  run(commands);
}

function watchOutcome() {
  if (dueCommands().length === 0) return;
  setTimeout(revealIfDue, stateOf(stage).live ? demoEventsDelayMs : 0);
}

onAnnouncement((event) => {
  if (event === "press") forgetOutcome();
});
onChange(watchOutcome);
watchState(stage, ["mode", "captionTime", "behind", "liveMode"], watchOutcome);

// A demo has had its turn, wherever it was started.
onChange(() => {
  if (!inDemo || isIncomplete() || !isCurrent()) return;
  const row = position()?.step.row;
  markTried(row ? idOf(row) : `${lesson} demo:${shownDemo}`);
});
