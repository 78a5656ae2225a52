// What this tab knows about the lecture. It survives a reload, and is forgotten when the presenter starts over.
import { state } from "./state.js";

/** @type {Map<string, string>} For a browser that blocks storage. */
const memory = new Map();

/** @param {string} name */
const keyOf = (name) => `lockstep.room.${document.body.dataset.room}.${name}.${state.room.screen?.restarts ?? 0}`;

/**
 * @param {string} name
 * @param {string} value
 */
export function remember(name, value) {
  memory.set(keyOf(name), value);
  try {
    sessionStorage.setItem(keyOf(name), value);
  } catch { // the value lasts until the page reloads
  }
}

/** @param {string} name */
export function recall(name) {
  try {
    return memory.get(keyOf(name)) ?? sessionStorage.getItem(keyOf(name)) ?? "";
  } catch {
    return "";
  }
}
