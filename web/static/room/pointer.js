// Marks a projector's page while its mouse is in use, so that buttons can stay out of the class's sight.
import { role } from "./dom.js";

const idleMs = 3_000;
let timer = 0;

function markPointing() {
  document.body.toggleAttribute("data-pointing", true);
  clearTimeout(timer);
  timer = window.setTimeout(() => document.body.removeAttribute("data-pointing"), idleMs);
}

if (role === "screen") {
  for (const type of ["pointermove", "pointerdown"]) addEventListener(type, markPointing);
}
