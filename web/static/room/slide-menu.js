// "Go to a slide": a menu of the talk's ticked slides and demos, and of the choices in the rounds.
import { run } from "./clicker.js";
import { announceJump, endJump, inDemo } from "./demo.js";
import { part, render } from "./dom.js";
import { isPressing } from "./moves.js";
import { position } from "./navigation.js";
import { currentSlide, isChosen } from "./outline.js";
import { isPresenting } from "./present.js";
import { isCurrent, snapshot } from "./snapshot.js";
import { isReloading, onChange, state } from "./state.js";
import { recall, remember } from "./tab-memory.js";
import { isIncomplete, ownPart, steps } from "./talk.js";

const menu = /** @type {HTMLSelectElement | null} */ (part("slide-menu"));

/**
 * Reports whether the menu lists a step: the first of each slide, and the choices on this page of
 * the rounds. Another page of the rounds can only be entered at its start.
 * @param {import("./talk.js").Step} step
 * @param {import("./talk.js").Step | undefined} previous
 */
function isListed({ kind, row, poll }, previous) {
  const cannotRun = kind === "demo" && "unavailable" in row.dataset;
  if (poll || cannotRun || !isChosen(row)) return false;

  const isOnStage = ownPart.rows.includes(row) && row.dataset.index === document.body.dataset.scene;
  return row !== previous?.row || (kind === "choice" && isOnStage);
}

function draw() {
  if (!menu || !isPresenting()) return;

  // An option's value is the index of its step.
  const list = steps();
  const indexes = [...list.keys()].filter((i) => isListed(list[i], list[i - 1]));
  const options = indexes.map((i) => [list[i].label, String(i)]);
  render(menu, options, () => options.map(([label, value]) => new Option(label, value)));
  menu.disabled = Boolean(state.room.screen?.task); // a task covers every slide

  const here = position()?.step;
  if (here && document.activeElement !== menu) {
    menu.value = String(indexes.findLast((i) => i <= list.indexOf(here)));
  }
}

/** @type {(step: number) => number} Returns the last step before a demo that shows a slide, or -1. */
const stepBefore = (step) =>
  steps()
    .slice(0, step)
    .findLastIndex(({ kind, poll, row }) => !poll && kind !== "demo" && isChosen(row));

/**
 * Reports whether the room is on the slide before a demo, or the demo has none before it.
 * @param {number} step
 */
function isInTurn(step) {
  const before = stepBefore(step);
  return before < 0 || steps()[before].row === currentSlide();
}

/**
 * Runs a command, after ending a question that would cover its slide. The rounds end their own votes.
 * @param {import("./press-types.js").Command} command
 */
function jump(command) {
  const [, { poll, ballot }] = snapshot();
  return run(poll && !ballot ? [{ do: "poll-end" }, command] : [command]);
}

/** @param {number} step */
const startDemo = (step) => jump({ demo: "start", step });

/**
 * After a demo, the talk continues from the slide that it covered. So the room first moves to the slide
 * before the demo, which may reload this page.
 * @param {number} step
 */
function goToDemo(step) {
  if (isInTurn(step)) return startDemo(step);
  announceJump(steps()[step].row, steps()[stepBefore(step)].row);
  remember("pending-demo", String(step));
  return jump({ goTo: stepBefore(step), animate: false });
}

function startPendingDemo() {
  const pending = recall("pending-demo");
  if (!pending || isPressing() || inDemo || !isCurrent() || isIncomplete()) return;
  if (isReloading()) return; // the next page starts it
  remember("pending-demo", "");
  const step = Number(pending);
  if (steps()[step]?.kind === "demo" && isInTurn(step)) startDemo(step);
  else endJump();
}

let byPointer = false;

onChange(draw);
if (menu) onChange(startPendingDemo);
menu?.addEventListener("pointerdown", () => {
  byPointer = true;
});
menu?.addEventListener("keydown", () => {
  byPointer = false;
});
menu?.addEventListener("change", () => {
  const step = Number(menu.value);
  if (byPointer) menu.blur(); // the clicker's keys would choose another slide
  if (steps()[step].kind === "demo") goToDemo(step);
  else jump({ goTo: step, animate: true });
});
