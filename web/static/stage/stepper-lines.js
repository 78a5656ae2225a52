// What the stepper's listings in Go and in JavaScript have in common: lines that belong to blocks,
// with badges and values beside them.
import { all, create } from "../../lib/dom.js";

/**
 * Where a client is in the code.
 * @typedef {object} Position
 * @property {string} client
 * @property {string} color the class that gives the client's color
 * @property {string} block the data-block of its lines, or "" outside the listing
 */

/** The service's lines from the read to the charge, which show the race only together. */
const RACE_BLOCKS = ["read-status", "if-unpaid", "stop-before-charge", "charge"];

/** @type {(table: string | undefined) => string[][]} Parses lines of tab-separated fields. */
export function parseRows(table = "") {
  const rows = table.split("\n").filter(Boolean);
  return rows.map((row) => row.split("\t"));
}

/** @type {(parent: HTMLElement, block: string) => HTMLElement[]} */
export const linesOf = (parent, block) => all(`[data-block="${block}"]:not([hidden])`, parent);

/** @type {(listing: HTMLElement, values: Record<string, string | undefined>) => void} */
export function showValues(listing, values) {
  for (const slot of all("[data-slot]", listing)) {
    slot.textContent = values[slot.dataset.slot ?? ""] ?? "";
  }
}

/**
 * Puts a badge on the last line of each position's block.
 * @type {(listing: HTMLElement, positions: Position[]) => void}
 */
export function showBadges(listing, positions) {
  for (const badges of all(".clients", listing)) badges.replaceChildren();
  for (const { client, color, block } of positions) {
    const lastLine = linesOf(listing, block).at(-1);
    lastLine?.querySelector(".clients")?.append(create("b", { className: color }, client));
  }
}

/**
 * Highlights the lines of the first position's client, which has moved last, and returns them.
 * There is no position until a client has started.
 * @type {(listing: HTMLElement, positions: Position[]) => HTMLElement[]}
 */
export function highlightLines(listing, positions) {
  const own = positions.filter(({ client }) => client === positions[0].client);
  const lines = own.flatMap(({ block }) => linesOf(listing, block));

  listing.className = own[0]?.color ?? "";
  for (const line of all("[aria-current]", listing)) line.removeAttribute("aria-current");
  for (const line of lines) line.setAttribute("aria-current", "step");
  return lines;
}

/**
 * Scrolls each list to its highlighted lines. scrollIntoView would also scroll the page.
 * @param {HTMLElement} parent
 */
export function revealLines(parent) {
  for (const list of all("ol", parent)) {
    const lines = linesToReveal(list);
    if (lines.length === 0) continue;

    const onPhone = getComputedStyle(list).getPropertyValue("--frame-compact") === "1";
    if (onPhone) startAt(list, lines);
    else center(list, lines);
  }
}

/** @type {(element: Element | null | undefined) => DOMRect} */
const boxOf = (element) => element?.getBoundingClientRect() ?? new DOMRect();

/**
 * Starts the view at the first line from which the rest fit, because the last has the badge.
 * A function that fits is shown whole.
 * @type {(list: HTMLElement, lines: HTMLElement[]) => void}
 */
function startAt(list, lines) {
  const view = boxOf(list);
  /** @type {(first: Element | null, last: Element | null | undefined) => boolean} */
  const fit = (first, last) => boxOf(last).bottom - boxOf(first).top <= view.height + 1;
  if (fit(list.firstElementChild, list.lastElementChild)) {
    list.scrollTop = 0;
    return;
  }

  const last = lines.at(-1);
  const first = lines.find((line) => fit(line, last)) ?? last;
  list.scrollTop += boxOf(first).top - view.top;
}

/**
 * Centers the lines if the list cuts them off.
 * @type {(list: HTMLElement, lines: HTMLElement[]) => void}
 */
function center(list, lines) {
  const { top } = boxOf(lines[0]);
  const { bottom } = boxOf(lines.at(-1));
  const view = boxOf(list);
  if (top >= view.top && bottom <= view.bottom) return;

  const toCenter = (top + bottom - view.top - view.bottom) / 2;
  const toLastLine = bottom - view.bottom; // if the lines do not fit, because it has the badge
  const target = list.scrollTop + Math.max(toCenter, toLastLine);
  list.scrollTop = list.closest("#script-listing") ? roundToRow(list, target) : target;
}

/** @type {(list: HTMLElement, offset: number) => number} */
function roundToRow(list, offset) {
  const rowHeight = parseFloat(getComputedStyle(list).lineHeight);
  return Math.round(offset / rowHeight) * rowHeight;
}

/** @type {(list: HTMLElement) => HTMLElement[]} */
function linesToReveal(list) {
  const current = all("[aria-current]", list);
  if (current.length > 0 && list.closest('[data-function="check"]')) {
    return fromSignature(list, current);
  }
  const race = RACE_BLOCKS.flatMap((block) => linesOf(list, block));
  return race.includes(current[0]) ? race : current;
}

/**
 * Extends lines back to the start of their function. The database has two short ones in one list.
 * @type {(list: HTMLElement, lines: HTMLElement[]) => HTMLElement[]}
 */
function fromSignature(list, lines) {
  const shown = all("li:not([hidden])", list);
  const before = shown.slice(0, shown.indexOf(lines[0]));
  const signature = before.findLastIndex((line) => line.textContent.trim().startsWith("function"));
  return [...before.slice(signature), ...lines];
}
