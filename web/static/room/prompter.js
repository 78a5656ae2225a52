// What the presenter always sees: a timer, what the next press does, and the slide's notes.
import { all, find, setText } from "../../lib/dom.js";
import { stateOf, watchState } from "../../lib/figure.js";
import { showsRoomRun } from "./ballot-state.js";
import { offersAnotherVote, presses, upcoming } from "./clicker.js";
import { headingOver } from "./demo.js";
import { button, onAction, part, show, stage } from "./dom.js";
import { inRounds } from "./guide.js";
import { isPressing } from "./moves.js";
import { currentSlide } from "./outline.js";
import { isPresenting } from "./present.js";
import { snapshot } from "./snapshot.js";
import { hasEnded, onChange, state } from "./state.js";
import { recall, remember } from "./tab-memory.js";

/** The keys of the notes that are shown. Other notes start at their top again. */
let drawnKeys = "";

/** The timer starts when the talk leaves its title. A look at a slide in Prepare does not count. */
function drawTimer({ wasReset = false } = {}) {
  if (!state.room.screen) return;

  const mayStart = !recall("started") && (isPresenting() || wasReset);
  if (mayStart && currentSlide()?.dataset.kind !== "title") remember("started", String(Date.now()));

  const startedAt = recall("started");
  const elapsedMs = startedAt ? Math.max(0, Date.now() - Number(startedAt)) : 0;
  setText(button("timer"), minutesAndSeconds(elapsedMs));
}

/** @param {number} ms */
function minutesAndSeconds(ms) {
  const seconds = Math.floor(ms / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}

function resetTimer() {
  remember("started", "");
  drawTimer({ wasReset: true });
}

/** Reports whether a demo has concluded, and has no talk to return to. */
function isStandaloneDemoOver() {
  const [, , { live }] = snapshot();
  return Boolean(live?.concluded && !live.returns);
}

function drawUpcoming() {
  const { words, isDemo } = upcoming();
  setText(part("upcoming"), words);
  button("next")?.toggleAttribute("disabled", !words && isStandaloneDemoOver());
  if (!isPressing()) find(".present-tools")?.classList.toggle("needs-key", isDemo);
}

/** On the way to a step, the room and the stage can disagree, so the old count stays until then. */
function drawPressCount() {
  const count = part("pressed");
  const isOnTheWay = isPressing() || (inRounds() && !showsRoomRun());
  if (count?.textContent && isOnTheWay) return;

  const { done, total } = presses();
  setText(count, done === undefined || total === 0 ? "" : `${done}/${total}`);
}

/** Returns the key of the notes for the current step of a round. See lecture/prompter.html. */
function roundNotesKey() {
  const { phase, challenge } = stateOf(stage);
  if (phase === "finished") return "~table";
  const isWon = phase === "solved" || phase === "watched";
  return `${challenge} ${isWon ? "won" : "vote"}`;
}

/** @param {HTMLElement | undefined} slide */
function drawNotes(slide) {
  const startsDemo = headingOver(slide) !== "";
  const showsStage = !slide?.dataset.name && !startsDemo; // a slide with a name covers the stage
  const keys = startsDemo ? [] : [slide?.dataset.key];
  if (showsStage && inRounds()) keys.push(roundNotesKey());

  for (const notes of all(".slide-notes")) show(notes, keys.includes(notes.dataset.key));
  show(find(".prompter .notes"), !startsDemo);
  show(find(".prompter .notes ol"), showsStage); // the figure's captions

  if (String(keys) !== drawnKeys) find(".prompter-notes")?.scrollTo(0, 0);
  drawnKeys = String(keys);
}

function draw() {
  show(part("prompter"), !hasEnded());
  drawTimer();
  drawUpcoming();
  show(button("vote-again"), offersAnotherVote());
  drawPressCount();
  drawNotes(currentSlide());
}

/** @type {(keyof import("../../lib/figure-types.js").FigureState)[]} */
const statesThatAffectNext = [
  "mode",
  "captionTime",
  "variant",
  "lastBeat",
  "captionStep",
  "phase",
  "shown",
  "behind",
  "liveMode",
];

if (part("prompter")) {
  onChange(draw);
  watchState(stage, statesThatAffectNext, draw);
  setInterval(() => drawTimer(), 1_000);
  onAction("timer", resetTimer);
}
