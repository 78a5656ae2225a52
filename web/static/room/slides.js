// The slides of a room's lesson: which one is shown, its heading, and the size of its
// text. See server/site/classpages/room_slides.go.
import { all, find, setText } from "../../lib/dom.js";
import { sendCommand, stateOf } from "../../lib/figure.js";
import { headingOver } from "./demo.js";
import { button, part, role, show, showJoin, stage } from "./dom.js";
import { fit } from "./fit.js";
import { controlLineBreaks } from "./line-breaks.js";
import { currentSlide, isChosen, slides } from "./outline.js";
import { inRoomTopic, onScene } from "./scene.js";
import { onChange, state } from "./state.js";

/**
 * Puts a slide's paragraph above its code or beside it, whichever allows larger text.
 * @param {HTMLElement} slide
 */
export function layOut(slide) {
  /** @param {boolean} beside */
  const arrange = (beside) => {
    slide.classList.toggle("beside", beside);
    return fit(slide);
  };
  const hasCode = slide.dataset.kind === "code" || slide.dataset.kind === "sample";
  const isLargerBeside = hasCode && arrange(true) > arrange(false);
  arrange(isLargerBeside);
}

function fitAll() {
  all(".slide:not([hidden])").forEach(layOut);
  if (role === "screen") {
    all(".poll:not([hidden]), .room-stage:has(> [data-rounds]:not(.detailed))").forEach(fit);
  }
}

/**
 * @param {HTMLElement | undefined} row
 * @param {boolean} underTask
 */
function drawHeading(row, underTask) {
  const ownHeading = row?.dataset.heading ?? find("#play-title")?.textContent ?? "";
  const heading = headingOver(row) || ownHeading;
  setText(part("heading"), heading);
  setText(part("scene-heading"), heading);
  controlLineBreaks();

  // The title slide has its own heading, and the room's code.
  const isTitle = row?.dataset.kind === "title" && !headingOver(row);
  part("heading")?.classList.toggle("unneeded", underTask || isTitle);
  if (isTitle && !underTask) showJoin(false);
}

/** @param {number} position */
function drawProgress(position) {
  slides.forEach((mark, i) => {
    show(mark, isChosen(mark));
    mark.classList.toggle("seen", i <= position);
  });
}

/** Prepares the page for a slide that has just appeared. */
function arrive() {
  if (!state.exploring) {
    if (role === "view" && !state.room.poll) scrollTo(0, 0);
    sendCommand(stage, "console-close");
  }
  fitAll();
}

/** The name of the empty slide under the heading of a demo that is starting. */
const blankSlide = "~starting";

/** The slide that was last drawn, and whether a task covered it. */
let drawn = "";

function draw() {
  // The last slide stays until the next lesson's page has loaded.
  if (state.room.scene && !state.exploring && !inRoomTopic()) return;

  const row = currentSlide();
  const ownName = row?.dataset.name ?? ""; // only a slide of text has a name
  const textName = headingOver(row) ? blankSlide : ownName;
  const underTask = Boolean(find(".room-task:not([hidden])"));
  document.body.toggleAttribute("data-covered", Boolean(textName) || underTask);
  for (const slide of all(".room-stage > .slide")) show(slide, slide.dataset.name === textName);
  setText(part("joined"), String(state.room.here ?? "–"));
  drawHeading(row, underTask);

  const nothingToExplore = textName && slides.every(({ dataset }) => dataset.name);
  if (nothingToExplore && !state.exploring) show(button("wander"), false);

  const position = row ? slides.indexOf(row) : -1;
  drawProgress(position);

  const key = `${position} ${underTask}`;
  if (key !== drawn) arrive();
  drawn = key;
}

if (!stateOf(stage).live) {
  onChange(draw);
  onScene(draw);
} else {
  onChange(controlLineBreaks); // for a demo's poll
}
if (role === "screen") onChange(fitAll);
new ResizeObserver(() => requestAnimationFrame(fitAll)).observe(find(".room-stage") ?? stage);
for (const image of all(".slide img")) image.addEventListener("load", fitAll);
