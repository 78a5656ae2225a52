// The slides of a room's lesson: which one is shown, its heading and notes, and the size of its
// text. See server/site/room_slides.go.
import { all, find, part, role, say, setText, show, stage } from "./dom.js";
import { isIncluded } from "./guide.js";
import { onScene } from "./scene.js";
import { onChange, state } from "./state.js";

/** One mark for each slide, in order. Its data describes the slide. */
export const slides = all(".slide-progress > li");

/** Returns the position of the slide that this page shows, or -1 for a learner's run. */
export function slidePosition() {
  const name = state.exploring ? "" : state.room.screen?.slide;
  const text = name ? slides.findIndex(({ dataset }) => dataset.name === name) : -1;
  return text >= 0 ? text : slides.findIndex(({ dataset }) => !dataset.name && dataset.index === document.body.dataset.scene);
}

/** Reports whether a slide of text covers the scene. */
export const showsText = () => Boolean(slides[slidePosition()]?.dataset.name);

/**
 * Returns the fields with which a command names a slide.
 * @param {HTMLElement} slide
 */
export const addressOf = ({ dataset }) => ({ index: Number(dataset.index), slide: dataset.name });

const minScale = 0.4;
const scaleStep = 0.04;

/**
 * Shrinks the text of a box until it needs no scrolling.
 * @param {HTMLElement} box
 * @returns {number} the scale at which it fits
 */
function fit(box) {
  for (let scale = 1; ; scale -= scaleStep) {
    box.style.setProperty("--fit", scale.toFixed(2));
    const fits = box.scrollHeight <= box.clientHeight + 1 && box.scrollWidth <= box.clientWidth + 1;
    if (fits || scale <= minScale) return scale;
  }
}

/**
 * Puts a slide's paragraph above its code or beside it, whichever allows larger text.
 * @param {HTMLElement} slide
 */
function layOut(slide) {
  /** @param {boolean} beside */
  const arrange = (beside) => {
    slide.classList.toggle("beside", beside);
    return fit(slide);
  };
  arrange(slide.dataset.kind !== "list" && arrange(true) > arrange(false));
}

function fitAll() {
  all(".slide:not([hidden])").forEach(layOut);
  if (role === "screen") all(".room-side").forEach(fit);
}

let drawn = "";

function draw() {
  const summary = Boolean(state.room.screen?.summary && !state.exploring && part("summary"));
  const position = summary ? slides.length : slidePosition();
  const { name = "", heading = find("#play-title")?.textContent ?? "" } = slides[position]?.dataset ?? {};
  const covered = find(".room-task:not([hidden])");
  document.body.toggleAttribute("data-covered", Boolean(summary || name || covered));
  show(part("summary"), summary);
  for (const slide of all(".slide[data-name]")) show(slide, slide.dataset.name === name);
  setText(part("heading"), summary ? say("room.summary") : heading);
  setText(part("scene-heading"), heading);
  part("heading")?.classList.toggle("unneeded", Boolean(covered ?? find(".slide[data-kind=heading]:not([hidden])")));
  all(".slide-notes").forEach((notes, i) => show(notes, i === position));
  show(find(".desk .notes ol"), !name && !summary);
  slides.forEach((mark, i) => {
    show(mark, isIncluded(mark));
    mark.classList.toggle("seen", i <= position);
  });
  const key = `${position} ${Boolean(covered)}`;
  if (key !== drawn && role === "view" && !state.exploring && !state.room.poll) scrollTo(0, 0);
  if (key !== drawn || role === "screen") fitAll();
  drawn = key;
}

if (!stage.dataset.live) {
  onChange(draw);
  onScene(draw);
  new ResizeObserver(() => requestAnimationFrame(fitAll)).observe(find(".room-stage") ?? stage);
}
