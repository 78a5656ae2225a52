// Brings a search back when the learner opens one of its results and presses Back. Browsers often
// load the page afresh then, so the tab keeps the results that were open when it left the page.
import { parseSaved, readSession, searchKey, writeSession } from "../../lib/saved.js";
import { displayedAnswer, showAnswer } from "./answer.js";
import { input, panel } from "./elements.js";
import { isSearching, reopenPanel } from "./panel.js";

/** @import { Answer } from "./answer.js" */

/** @typedef {{question: string, answer: Answer, searching: boolean}} SavedSearch */

/** @returns {SavedSearch | undefined} */
function openSearch() {
  const answer = displayedAnswer();
  const hasLinks = answer?.hits || answer?.symptoms;
  if (panel.hidden || !hasLinks) return undefined;

  // Steps point into a run, which the page may no longer show.
  const withoutSteps = { ...answer, steps: undefined };
  return { question: input.value, answer: withoutSteps, searching: isSearching() };
}

function saveSearch() {
  const search = openSearch();
  writeSession(searchKey(location.pathname), search ? JSON.stringify(search) : null);
}

function restoreSearch() {
  /** @type {SavedSearch | null} */
  const search = parseSaved(readSession(searchKey(location.pathname)));
  if (!search) return;

  input.value = search.question;
  reopenPanel(search.searching);
  showAnswer(search.answer);
}

export function setUpBack() {
  addEventListener("pagehide", saveSearch);

  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (
    performance.getEntriesByType("navigation")
  );
  if (navigation?.type === "back_forward") restoreSearch();
}
