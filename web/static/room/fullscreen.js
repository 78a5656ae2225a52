// Fills the screen. A page loses that when it reloads for a demo or another lesson, and browsers
// allow it back only after a key press or a click.
import { onAction, role } from "./dom.js";
import { recall, remember } from "./tab-memory.js";

const fill = () => document.documentElement.requestFullscreen?.().catch(() => {}); // the browser may refuse

function restore() {
  if (!recall("fullscreen")) return;
  remember("fullscreen", "");
  if (!document.fullscreenElement) fill();
}

if (role !== "view") {
  onAction("fullscreen", () => (document.fullscreenElement ? document.exitFullscreen() : fill()));
  addEventListener("beforeunload", () => document.fullscreenElement && remember("fullscreen", "yes"));
  for (const type of ["keyup", "click"]) addEventListener(type, restore, true);
}
