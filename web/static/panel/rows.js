// Draws the rows of "What breaks it", and the advice below the open row's answer.
import { create, find, setText } from "../../lib/dom.js";
import { setFlag } from "../../lib/figure.js";
import { revealResult } from "./invitation.js";
import { advice, panel, part, rowButtons, stage } from "./view.js";

/** @import { Lock, Row } from "./types.js" */

/** The row of a scenario's own faults. Its run is the one that the page shows while no other row is open. */
const ownRow = "own";

const primaryLink = /** @type {HTMLElement} */ (find("[data-follows]", advice));
const lessonLink = /** @type {HTMLAnchorElement} */ (find(".row-lesson", advice));

/** @param {string} message why the server gave no answer, or "" */
export function drawFailure(message) {
  part(".lock-status").hidden = !message;
  setText(part(".lock-status > span"), message);
  if (!message) return;
  for (const button of rowButtons) setText(find("span", button), "–");
}

/** @param {Lock} [lock] Without its rows, every row is shown as pending. */
export function drawRows(lock) {
  const rows = lock?.rows;
  const isComplete = rows !== undefined && !lock?.partial;
  part(".lock-rows").setAttribute("aria-busy", String(!isComplete));
  part(".lock-rows > .hint").hidden = !isComplete || rows.length > 0;

  for (const button of rowButtons) {
    const row = rows?.find(({ id }) => id === button.value);
    drawRow(button, row, pendingText(lock?.place));
    if (row || isComplete) button.hidden = !row; // until then, a missing row may still arrive
  }
  if (isComplete) setText(part("summary > span"), lock?.assumes ?? "");
}

/** @param {number} [place] in the server's queue */
function pendingText(place) {
  const { place: inQueue = "", pending = "" } = panel.dataset;
  return place ? inQueue.replace("#", String(place)) : pending;
}

/**
 * @param {HTMLButtonElement} button
 * @param {Row | undefined} row Without it, the button keeps its title and note.
 * @param {string} pending What stands in for its result.
 */
function drawRow(button, row, pending) {
  const cannotOpen = row !== undefined && !row.run && row.id !== ownRow;
  button.dataset.state = row?.state ?? "";
  button.dataset.result = row?.mark ?? "";
  button.setAttribute("aria-disabled", String(cannotOpen));

  const result = find("span", button);
  result?.setAttribute("data-sign", row?.sign ?? "");
  setText(result, row?.result ?? pending);

  setText(find("em", button), row?.wait ?? "");
  find("i", button)?.toggleAttribute("hidden", !row?.wait); // the wait's label, for a screen reader

  if (!row) return;
  setText(find("b", button), row.title);
  setText(find("small", button), row.note ?? "");
}

/** @param {string} id of the open row, or "" */
export function markRow(id) {
  const open = rowButtons.find(({ value }) => value === (id || ownRow));
  for (const button of rowButtons) button.setAttribute("aria-pressed", String(button === open));
  if (open) revealResult(open);
  setFlag(stage, "rowHandle", open?.hasAttribute("data-handle") ?? false);
}

/** @param {Row} [row] */
export function drawAdvice(row) {
  advice.hidden = !row;
  if (!row) return;

  setText(find("p > span", advice), row.detail ?? "");
  find("b", advice)?.replaceChildren(...suggestion(row));
  setText(find("[data-conditions]", advice), row.conditions ?? "");

  primaryLink.hidden = !row.follows;
  setText(primaryLink, row.follows ?? "");

  lessonLink.hidden = !row.lesson;
  if (row.lesson) {
    const { lesson: phrase = "" } = advice.dataset;
    lessonLink.href = panel.dataset.base + row.lesson.href;
    setText(lessonLink, phrase.split("#").join(row.lesson.title));
  }
}

/**
 * Returns the sentence that suggests a row's first remedy, with a button that turns it on.
 * @param {Row} row
 */
function suggestion(row) {
  const remedy = row.remedies?.[0];
  if (!remedy) return [];
  const [before, after] = (advice.dataset.suggest ?? "").split("#");
  const button = create("button", { type: "button", className: "row-remedy", value: remedy.name });
  button.append(remedy.label);
  return [before, button, after];
}
