// The elements that the panel's modules share. web/templates/panel.html draws them.
import { all, byId, find } from "../../lib/dom.js";

export const stage = byId("stage");
export const panel = byId("your-lock");
export const advice = byId("row-advice");

/** @param {string} selector of an element that the panel is known to have */
export const part = (selector) => /** @type {HTMLElement} */ (find(selector, panel));

export const rowButtons = /** @type {HTMLButtonElement[]} */ (all(".lock-row", panel));
export const setupMenu = /** @type {HTMLSelectElement} */ (part("[name=setup]"));

/**
 * Makes a change that moves the rows, once no button is down on the panel. A press on a row also enters
 * a typed value, whose effects must not move that row away before the release.
 * @param {() => void} change
 */
export function afterPress(change) {
  if (panel.matches(":active")) requestAnimationFrame(() => afterPress(change));
  else change();
}
