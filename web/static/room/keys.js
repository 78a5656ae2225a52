// Keyboard shortcuts of a room. They take precedence over the stage's.
import { button, find, runAction } from "./dom.js";
import { state } from "./state.js";
import { inWhatIf } from "./what-if.js";

/** @type {Record<string, string>} */
const clickerKeys = { PageDown: "next", PageUp: "previous", b: "dark", B: "dark", ".": "dark" };
/** @type {Record<string, string>} Some clickers send arrows. In the full view, those step through events instead. */
const arrowKeys = { ArrowRight: "next", ArrowLeft: "previous" };

/**
 * @param {string} key
 * @param {Element} target
 * @returns {string | undefined}
 */
function actionFor(key, target) {
  if (target.closest(":read-write, select, dialog[open]")) return undefined;
  if (key.toLowerCase() === "f" && button("wander")?.checkVisibility()) return "wander";
  if (key === "Escape" && state.you.driver && inWhatIf() && !target.closest("[popover], [popovertarget]")) return "resume";
  if (!state.you.owner) return undefined;
  return clickerKeys[key] ?? (find(".room-simple") && !target.matches("input") ? arrowKeys[key] : undefined);
}

document.addEventListener("keydown", (event) => {
  if (event.defaultPrevented || event.isComposing || event.ctrlKey || event.altKey || event.metaKey || !(event.target instanceof Element)) return;
  const action = actionFor(event.key, event.target);
  if (!action) return;
  event.preventDefault();
  event.stopPropagation();
  runAction(action);
}, true);
