// What this tab knows about the lecture. It survives a reload, and is forgotten when the presenter starts over.
// The presenter's page and the projector are two tabs, and either takes presses, so they share some of it.
import { changed, state } from "./state.js";

/** @typedef {string | {lasting: string}} Name A lasting value also survives starting over. */

/** @type {Map<string, string>} For a browser that blocks storage. */
const memory = new Map();

const prefix = `lockstep.room.${document.body.dataset.room}`;

/** @param {Name} name */
const keyOf = (name) => (typeof name === "string" ? `${prefix}.${name}.${state.room.screen?.restarts ?? 0}` : `${prefix}.${name.lasting}`);

/**
 * @param {Name} name
 * @param {string} value
 */
export function remember(name, value) {
  memory.set(keyOf(name), value);
  try {
    sessionStorage.setItem(keyOf(name), value);
  } catch { // the value lasts until the page reloads
  }
}

/** @param {Name} name */
export function recall(name) {
  try {
    return memory.get(keyOf(name)) ?? sessionStorage.getItem(keyOf(name)) ?? "";
  } catch {
    return "";
  }
}

const otherTabs = new BroadcastChannel(prefix);

/** @type {((event: string) => void)[]} */
const listeners = [];

/**
 * Remembers a value in this browser's other tabs too.
 * @param {string} name
 * @param {string} value
 */
export function share(name, value) {
  if (recall(name) === value) return;
  remember(name, value);
  otherTabs.postMessage({ name, value });
}

/** @param {(event: string) => void} listener */
export const onAnnouncement = (listener) => void listeners.push(listener);

/**
 * Calls the listeners of every tab, including this one.
 * @param {string} event
 */
export function announce(event) {
  otherTabs.postMessage({ event });
  for (const listener of listeners) listener(event);
}

/** @param {MessageEvent<{name: string, value: string, event?: string}>} message */
function receive({ data: { name, value, event } }) {
  if (event) return listeners.forEach((listener) => listener(event));
  remember(name, value);
  changed();
}

otherTabs.addEventListener("message", receive);
