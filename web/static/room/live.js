// A live room: a sandbox, a demo or a live session. The WebAssembly viewer draws its picture and
// its events. This module passes the server's frames to live-panel.js and live-timeline.js, and
// sends the commands of the participant who has control.
import { onEvent } from "../../lib/events.js";
import { hasState, stateOf, watchState } from "../../lib/figure.js";
import { asksPrediction, inDemo, offeredDemo } from "./demo.js";
import { show, stage } from "./dom.js";
import {
  drawConclusion,
  drawPanel,
  latest,
  livePart,
  offerTaps,
  redrawPicture,
  setPart,
  showsConclusion,
} from "./live-panel.js";
import { onControl, request, showErrorOf } from "./live-request.js";
import {
  connectTimeline,
  drawTimeline,
  isLive,
  nextCatchesUp,
  skipAnimation,
} from "./live-timeline.js";
import { until, withoutPresses } from "./moves.js";
import { onBinary } from "./socket.js";
import { changed, onChange, resync, state } from "./state.js";
import { onAnnouncement } from "./tab-memory.js";
import { guardMs, VerdictGuard } from "./verdict-guard.js";

// A frame starts with a byte for its version and one for its tag. See web/wire/live.go.
const headerBytes = 2;
const panelTag = "n";
const playheadTag = "l";

const menu = /** @type {HTMLDialogElement} */ (livePart("dialog"));

/** The last command was sent while the room had a poll, and a command cannot be undone. */
let steppedDuringPoll = false;

const verdictGuard = new VerdictGuard();

const hasConcluded = () => showsConclusion() && !livePart("next");

/** Tells the guard what the page shows. */
function watchVerdict() {
  const showsVerdict = hasConcluded() && !hasState(stage, "behind");
  if (verdictGuard.noteScreen(showsVerdict, performance.now())) redrawAfterGuard();
}

/** A timer can fire slightly early by the guard's clock. */
function redrawAfterGuard(delayMs = guardMs) {
  setTimeout(() => {
    if (verdictGuard.isGuarding(performance.now())) redrawAfterGuard(guardMs / 10);
    else changed();
  }, delayMs);
}

/**
 * Describes the live room to the clicker.
 * @returns {import("./press-types.js").Live}
 */
export function liveState() {
  watchVerdict(); // a press can come between a new panel and the next redraw
  return {
    returns: inDemo,
    demo: offeredDemo(),
    behind: hasState(stage, "behind"),
    rewound: !isLive(),
    catchesUp: nextCatchesUp(),
    next: livePart("next")?.textContent ?? "",
    sequel: livePart("sequel")?.dataset.title,
    closing: Boolean(livePart("closing-back")),
    concluded: hasConcluded(),
    justConcluded: verdictGuard.isGuarding(performance.now()),
    prediction: latest.predicts && asksPrediction() ? stateOf(stage).prediction : undefined,
    stepped: steppedDuringPoll,
  };
}

/** @param {string} control a button's name, or "skip" for the end of the animation */
export const operateLive = (control) =>
  control === "skip" ? skipAnimation() : livePart(control)?.click();

/** @param {Uint8Array} frame */
function receive(frame) {
  const tag = String.fromCharCode(frame[1]);
  if (tag === panelTag) {
    drawPanel(JSON.parse(new TextDecoder().decode(frame.subarray(headerBytes))));
  } else if (tag === playheadTag) {
    const body = new DataView(frame.buffer, headerBytes);
    drawTimeline({ first: body.getUint32(0), step: body.getUint32(4), last: body.getUint32(8) });
  }
}

/** Without a connection, the page cannot know that the system is still live. */
function drawConnection() {
  show(livePart("status"), state.status === "open");
}

/** @param {string} thing an object of the picture */
async function openMenu(thing) {
  const response = await request(`menu?of=${encodeURIComponent(thing)}`);
  setPart("dialog-body", await response.text());
  if (!menu.open) menu.showModal();
}

/**
 * Sends a command. The clicker waits until the panel shows its effect.
 * @param {string} command as JSON
 */
function send(command) {
  menu.close();
  steppedDuringPoll = Boolean(state.room.poll);
  const revisionBefore = latest.revision;
  return withoutPresses(async () => {
    await request("command", { method: "POST", body: command });
    await until(() => latest.revision !== revisionBefore);
  });
}

/** @param {Event} event */
async function onStageClick(event) {
  const clicked = /** @type {Element} */ (event.target);
  const data = clicked.closest("button")?.dataset;
  if (data?.menu) await openMenu(data.menu);
  else if (data?.command) await send(data.command);
}

/** @param {{command: string, thing: string}} input */
function onPictureInput({ command, thing }) {
  const tapCommand = command === "tap" && latest.taps[thing];
  return tapCommand ? send(JSON.stringify(tapCommand)) : openMenu(thing);
}

/**
 * The second half of a double click would perform the following step, or restart the node that the
 * first half has killed.
 * @param {MouseEvent} event
 */
function ignoreDoubleClick(event) {
  if (event.detail !== 2) return;
  const clicked = /** @type {Element} */ (event.target);
  if (clicked.closest("[data-command], #live-picture")) event.stopPropagation();
}

function toggleDetails() {
  const toggle = livePart("details");
  const wasExpanded = toggle.getAttribute("aria-expanded") === "true";
  toggle.setAttribute("aria-expanded", String(!wasExpanded));
}

function connectRecordingPicker() {
  const picker = /** @type {HTMLInputElement} */ (livePart("file"));
  onControl(livePart("open"), "click", () => picker.click());
  onControl(picker, "change", async () => {
    const file = picker.files?.[0];
    picker.value = ""; // so that the same file can be opened again
    if (file) await request("recording", { method: "POST", body: file });
  });
}

if (stateOf(stage).live) {
  onBinary(receive);
  onChange(offerTaps);
  onChange(drawConnection);
  lockstepViewer.onStart(() => {
    resync(); // frames that arrived while the viewer was loading are stale or incomplete
    new ResizeObserver(redrawPicture).observe(livePart("picture"));
  });
  watchState(stage, ["behind"], () => {
    drawConclusion();
    watchVerdict();
  });
  onChange(watchVerdict);
  onAnnouncement((event) => event === "press" && verdictGuard.notePress(performance.now()));

  addEventListener("click", ignoreDoubleClick, true);
  onControl(stage, "click", onStageClick);
  onEvent(stage, "picture-input", (input) => showErrorOf(() => onPictureInput(input)));
  onControl(livePart("details"), "click", toggleDetails);
  connectTimeline();
  connectRecordingPicker();
}
