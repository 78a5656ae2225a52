// Shows the time chart on which a lesson's figure ends. Its stop has a time of its own, so every
// screen derives it from the room's playhead. The runs of the figure's control use the chart too.
import { find, stage } from "./dom.js";
import { captionTime, isVariant } from "./guide.js";
import { onScene } from "./scene.js";

let shown = false;

function draw() {
  const at = Number(find(".room-guide")?.dataset.chartAt ?? Infinity);
  const due = at < Infinity && (isVariant() || captionTime() >= at) && stage.dataset.mode !== "playing";
  if (due && (!shown || !isVariant())) stage.dataset.lanes = "whole";
  else if (shown && !due) delete stage.dataset.lanes;
  shown = due;
}

onScene(draw);
// boot/35-lanes.js closes the chart when a control's run is left, so this must come after its observer.
new MutationObserver(() => queueMicrotask(draw)).observe(stage, { attributeFilter: ["data-caption-time", "data-variant", "data-mode"] });
