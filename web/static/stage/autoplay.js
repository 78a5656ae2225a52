// A scenario starts playing once its run has loaded, unless a link names a moment or motion is reduced.
// On a phone, its summary is the first caption, and playback waits until that has been read.
import { find } from "../../lib/dom.js";
import { hasState, sendCommand, stateOf, watchState } from "../../lib/figure.js";

/** The time to read one character. A Chinese character carries about as much as three letters. */
const MILLIS_PER_LETTER = 35;
const MILLIS_PER_HANZI = 3 * MILLIS_PER_LETTER;

/** These keys reach a button or leave a menu. The others may move the playhead. */
const FOCUS_KEYS = ["Tab", "Shift", "Enter", "Escape"];

let playsUnattended = false;

/** Reports whether the scenario has started by itself, and the visitor has chosen no moment since. */
export const hasOnlyAutoplayed = () => playsUnattended;

export function setUpAutoplay() {
  const stage = document.getElementById("stage");
  const reducesMotion = matchMedia("(prefers-reduced-motion: reduce)").matches;
  if (!stage || !hasState(stage, "autoplay") || location.hash || reducesMotion) return;

  // Playback does not start by itself once the visitor has used the page.
  let isInUse = false;
  const noteUse = () => {
    isInUse = true;
  };
  addEventListener("click", noteUse, { capture: true, once: true });
  stage.addEventListener("keydown", noteUse, { capture: true, once: true });

  const play = () => {
    if (isInUse || hasState(stage, "started")) return;
    sendCommand(stage, "play");
    playsUnattended = true;
    noticeChosenMoment(stage);
  };
  const readAt = performance.now() + readingTime(stage);
  const observer = watchState(stage, ["mode"], () => {
    if (stateOf(stage).mode !== "paused") return;
    observer.disconnect();

    const wait = readAt - performance.now();
    if (wait > 0) setTimeout(play, wait);
    else play();
  });
}

/** @param {HTMLElement} stage */
function noticeChosenMoment(stage) {
  const notice = () => {
    playsUnattended = false;
  };
  stage.addEventListener("input", notice);
  stage.addEventListener("click", ({ target }) => {
    if (target instanceof Element && target.closest("[data-do]")) notice();
  });
  addEventListener("keydown", ({ key }) => {
    if (!FOCUS_KEYS.includes(key)) notice();
  });
}

/**
 * Returns the milliseconds that the summary needs as the first caption, or 0 if it is shown elsewhere.
 * @param {HTMLElement} stage
 */
function readingTime(stage) {
  const summary = find(".scenario-opening", stage);
  if (!summary?.checkVisibility()) return 0;
  const perCharacter = summary.matches(":lang(zh)") ? MILLIS_PER_HANZI : MILLIS_PER_LETTER;
  return summary.textContent.length * perCharacter;
}
