// Shows the time chart on which a scene ends. Such a figure has a .chart-still, and its last stop is
// the chart. boot/lanes.js has the viewer draw it, and until then the stills include it.
import { hasState, stateOf, watchState } from "../../lib/figure.js";

/**
 * A control's run stays on the chart if the reader chose it there, except while it is replayed.
 * @param {HTMLElement} figure
 */
const followSteps = (figure) => {
  const opensOnChart = stateOf(figure).open === "chart";
  let [reached, shown, varied] = [opensOnChart, opensOnChart, false];
  const update = () => {
    const data = stateOf(figure);
    const wentBack = varied && !data.variant;
    varied = Boolean(data.variant);
    if (!varied) reached = hasState(figure, "lastStop");
    const due = reached && data.mode !== "playing";
    if (due && (!shown || wentBack)) data.lanes = "whole";
    else if (shown && !due) delete data.lanes;
    shown = due;
  };
  // boot/lanes.js closes the chart when a control's run is left, so this must come after its observer.
  watchState(figure, ["lastStop", "mode", "variant"], () => queueMicrotask(update));
};

/**
 * The page holds the picture as text, because only paper and a figure that cannot play need it.
 * @param {HTMLElement} figure
 * @param {Element} still
 */
const offerStill = (figure, still) => {
  const draw = () => {
    const source = still.querySelector("noscript");
    if (source) still.innerHTML = source.textContent ?? "";
  };
  const drawIfFailed = () => hasState(figure, "failed") && draw();
  addEventListener("beforeprint", draw);
  watchState(figure, ["failed"], drawIfFailed);
  drawIfFailed();
};

for (const still of document.querySelectorAll(".chart-still")) {
  const figure = /** @type {HTMLElement} */ (still.closest("figure.player"));
  followSteps(figure);
  offerStill(figure, still);
}
