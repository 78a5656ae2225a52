// The page's address. The viewer's state is a fragment such as #r=LINK&t=0, and in the editor that
// link holds the user's code, with any password in it. The editor therefore keeps its fragment in
// the history entry, where it survives a reload and Back, but is not copied with the address bar.
import { languageSwitchKey, parseSaved, readLocal, writeLocal } from "./saved.js";

/** How long a run waits for its page, in milliseconds. A link's menu may be closed without opening it. */
const CARRY_TIME = 60_000;

export const inEditor = () => document.documentElement.dataset.main === "code";

/** Returns the address, with the fragment that the editor keeps out of the bar. */
export function fullAddress() {
  const address = new URL(location.href);
  if (inEditor() && !address.hash) address.hash = history.state ?? "";
  return address;
}

/**
 * Changes the address without loading a page. An anchor, such as #run, stays in the bar.
 * @param {string | URL} target
 * @param {object} [options]
 * @param {boolean} [options.push] Whether to add a history entry.
 * @param {boolean} [options.hidesState] Whether the viewer's state stays out of the bar.
 */
export function setAddress(target, { push = false, hidesState = inEditor() } = {}) {
  const address = new URL(target, location.href);
  const hidden = hidesState && address.hash.includes("=") ? address.hash : null;
  if (hidden) address.hash = "";

  if (push) history.pushState(hidden, "", address);
  else history.replaceState(hidden, "", address);
}

/**
 * Leaves the editor's run for the same page in another language, which may open in another tab.
 * The link itself stays free of the code, because it can be copied.
 * @param {string} page
 */
export function carryRunTo(page) {
  const carried = { page, hash: fullAddress().hash, until: Date.now() + CARRY_TIME };
  writeLocal(languageSwitchKey, JSON.stringify(carried));
}

/** Returns the fragment that carryRunTo has left for this page, or "". It does so only once. */
export function takeCarriedRun() {
  const carried = parseSaved(readLocal(languageSwitchKey));
  writeLocal(languageSwitchKey, null);
  return carried?.page === location.href && Date.now() < carried.until ? String(carried.hash) : "";
}
