// The stepper's JavaScript listing: the service, and below it the function that is running.
// ScriptPane, in web/playback/stepper, explains its traits, marks and notes.
import { all, create, find } from "../../lib/dom.js";
import { highlightLines, linesOf, parseRows, showBadges, showValues } from "./stepper-lines.js";

/** @import { FigureState } from "../../lib/figure-types.js" */
/** @import { Position } from "./stepper-lines.js" */

/** @typedef {Position & {paused: boolean}} Mark */
/** @typedef {Position & {text: string}} Note */

/** @type {(listing: HTMLElement, state: FigureState) => void} */
export function drawScriptListing(listing, state) {
  const marks = parseMarks(state.marks);
  const variables = Object.fromEntries(parseRows(state.variables));

  chooseLines(listing, parseRows(state.traits).flat());
  showValues(listing, { ...variables, highest: state.highest });
  showBadges(listing, marks);
  showNotes(listing, [...parseNotes(state.notes), ...notesOfPauses(listing, marks)]);

  const [innermostLine] = highlightLines(listing, marks);
  chooseFunctions(listing, parseRows(state.functions).flat(), innermostLine);
}

/** @type {(table: string | undefined) => Mark[]} */
function parseMarks(table) {
  return parseRows(table).map(([client, color, block, state]) => {
    return { client, color, block, paused: state === "paused" };
  });
}

/** @type {(table: string | undefined) => Note[]} A note's tone replaces its client's color. */
function parseNotes(table) {
  return parseRows(table).map(([client, color, block, text, tone]) => {
    return { client, color: tone || color, block, text };
  });
}

/** @type {(listing: HTMLElement, marks: Mark[]) => Note[]} */
function notesOfPauses(listing, marks) {
  const text = listing.dataset.paused ?? "";
  const paused = marks.filter((mark) => mark.paused);
  return paused.map(({ client, block }) => ({ client, color: "paused", block, text }));
}

/**
 * Shows the lines that a run with these traits has, such as those that fencing adds.
 * @type {(listing: HTMLElement, traits: string[]) => void}
 */
function chooseLines(listing, traits) {
  for (const line of all("li", listing)) {
    const { when, unless = "" } = line.dataset;
    const lacksTrait = when !== undefined && !traits.includes(when);
    line.hidden = lacksTrait || traits.includes(unless);
  }
}

/** @type {(listing: HTMLElement, notes: Note[]) => void} */
function showNotes(listing, notes) {
  for (const place of all(".notes", listing)) place.replaceChildren();
  for (const { client, color, block, text } of notes) {
    const note = create("samp", { className: color }, create("b", {}, client), ": ", text);
    linesOf(listing, block).at(-1)?.querySelector(".notes")?.append(note);
  }
}

/**
 * Shows the named functions, and marks the one that a short pane shows alone.
 * @type {(listing: HTMLElement, names: string[], innermostLine: HTMLElement | undefined) => void}
 */
function chooseFunctions(listing, names, innermostLine) {
  const sections = all("section", listing);
  for (const section of sections) section.hidden = !names.includes(section.dataset.function ?? "");

  const first = find("section:not([hidden])", listing);
  const innermost = innermostLine?.closest("section") ?? first;
  const followsService = "followsService" in listing.dataset && names.includes("service");
  const running = followsService && innermost?.dataset.function !== "check" ? first : innermost;
  for (const section of sections) section.toggleAttribute("data-running", section === running);
}
