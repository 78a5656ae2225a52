// Loads strips.js once there is a story, so that it does not delay the first move.
import { create } from "../../lib/dom.js";
import { watchState } from "../../lib/figure.js";

export function loadStrips() {
  const stage = document.getElementById("stage");
  const src = stage?.querySelector("[data-strips-script]")?.getAttribute("data-strips-script");
  if (!stage || !src) return;
  const story = watchState(stage, ["story"], () => {
    story.disconnect();
    document.head.append(create("script", { src }));
  });
}
