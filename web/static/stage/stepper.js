// The stepper's code pane, which has a listing in Go and one in JavaScript. It draws what
// wasm/playground/stepper.go publishes, and moves the focus away from buttons that disappear.
import { all, byId, find } from "../../lib/dom.js";
import { hasState, stateOf, watchState } from "../../lib/figure.js";
import { setUpLanguageSwitch } from "./stepper-language.js";
import { highlightLines, parseRows, revealLines, showBadges, showValues } from "./stepper-lines.js";
import { drawScriptListing } from "./stepper-script.js";

/** @import { FigureState } from "../../lib/figure-types.js" */

const STEP_BUTTON = ".step-buttons .btn-main";
const TOOLS_BUTTON = ".more";

export function setUpStepper() {
  const stage = document.getElementById("stage");
  const pane = document.getElementById("code-pane");
  if (!stage || !pane) return;

  // The viewer writes the rest of a waypoint together with these.
  watchState(stage, ["positions", "values"], () => {
    drawGoListing(byId("go-listing"), stateOf(stage));
    drawScriptListing(byId("script-listing"), stateOf(stage));
    revealLines(pane);
    drawLegend(stage);
  });
  watchState(stage, ["progress"], () => drawProgress(stage));
  watchState(stage, ["mode"], () => {
    const ended = stateOf(stage).mode === "ended";
    // The attribute "disabled" would drop the focus.
    find(STEP_BUTTON, stage)?.setAttribute("aria-disabled", String(ended));
  });
  setUpLanguageSwitch(pane);
  keepFocus(stage);
}

/**
 * Explains only the signs that the picture has. The database, for example, has its hourglass only
 * while a client is working.
 * @param {HTMLElement} stage
 */
function drawLegend(stage) {
  /** @param {Element | null} path */
  const shapeOf = (path) => path?.getAttribute("d");
  const drawn = all("[data-part=stage] [data-part=tap-signs] path", stage).map(shapeOf);
  for (const sign of all(".step-sign", stage)) {
    sign.hidden = !drawn.includes(shapeOf(sign.querySelector("path")));
  }
}

/** @param {HTMLElement} stage */
function drawProgress(stage) {
  const [row] = parseRows(stateOf(stage).progress);
  const line = find(".step-progress", stage);
  const bar = line?.querySelector("progress");
  if (!row || !line || !bar) return;

  const [done, total] = row;
  const text = (line.dataset.text ?? "").replace("{n}", done).replace("{of}", total);
  bar.max = Number(total);
  bar.value = Number(done);
  bar.setAttribute("aria-valuetext", text);
}

/**
 * Marks the lines, and shows the file that has those of the client that has moved last.
 * @type {(listing: HTMLElement, state: FigureState) => void}
 */
function drawGoListing(listing, state) {
  const rows = parseRows(state.positions);
  const positions = rows.map(([client, color, block]) => ({ client, color, block }));
  showValues(listing, Object.fromEntries(parseRows(state.values)));
  showBadges(listing, positions);
  const [firstLine] = highlightLines(listing, positions);

  const files = all("section", listing);
  const shown = firstLine?.closest("section") ?? files[0];
  for (const file of files) file.hidden = file !== shown;
  if (positions.length === 0) shown.querySelector("ol")?.scrollTo(0, 0);
}

/**
 * The buttons that open the stepper, leave it, skip a pause and add fencing disappear when they
 * are pressed. The focus must not be lost with them.
 * @param {HTMLElement} stage
 */
function keepFocus(stage) {
  /** @param {string} selector */
  const focus = (selector) => find(selector, stage)?.focus({ preventScroll: true });
  const isTabFocused = () => document.activeElement?.closest(".views")?.checkVisibility();

  let wasOpen = hasState(stage, "stepper");
  watchState(stage, ["stepper"], () => {
    const open = hasState(stage, "stepper");
    if (open === wasOpen) return;
    wasOpen = open;

    if (open) focus(STEP_BUTTON);
    else if (!isTabFocused()) focus(TOOLS_BUTTON);
  });
  for (const button of all(".skip-pause, .add-fencing", stage)) {
    button.addEventListener("click", () => focus(STEP_BUTTON));
  }
}
