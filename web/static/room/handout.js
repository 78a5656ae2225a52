// Prints the chosen slides and polls, one to a page. It needs no connection to the server.
import { all, create, find, onAction, say } from "./dom.js";
import { isChosen, rows } from "./outline.js";
import { layOut } from "./slides.js";

/** It holds the pages that are not slides of text: the figures at their last stops, and the polls. */
const stills = /** @type {HTMLTemplateElement | null} */ (find("#handout-stills"));

/** Returns the chosen rows, with each prediction before the figure that gives its answer away. */
function printedRows() {
  const chosen = rows.filter(isChosen);
  const predictions = chosen.filter(({ dataset }) => dataset.kind === "predict");
  return chosen.filter((row) => !predictions.includes(row)).flatMap((row) =>
    [...predictions.filter(({ dataset }) => row.dataset.kind === "figure" && dataset.index === row.dataset.index), row]);
}

/** @param {HTMLElement} row */
function pagesOf({ dataset: { key = "", kind, heading } }) {
  const selector = `.slide[data-name="${CSS.escape(key)}"]`;
  const original = stills?.content.querySelector(selector) ?? find(selector);
  if (!original) return [];
  const slide = document.importNode(original, true);
  slide.removeAttribute("hidden");
  const title = create("h2", { textContent: heading || say("room.poll.question"), hidden: kind === "title" });
  return [create("div", { className: "handout-page" }, title, slide)];
}

function clear() {
  find(".handout")?.remove();
  delete document.documentElement.dataset.handout;
}

function build() {
  clear();
  document.documentElement.dataset.handout = "";
  document.body.append(create("div", { className: "handout" }, ...printedRows().flatMap(pagesOf)));
  all(".handout .slide").forEach(layOut);
}

if (stills) {
  addEventListener("beforeprint", build);
  addEventListener("afterprint", clear);
  onAction("print", () => print());
}
