// Prints the chosen slides and polls, as a handout or one to a page, and then the answers. It needs no
// connection to the server.
import { all, create, find } from "../../lib/dom.js";
import { onAction, role, say } from "./dom.js";
import { controlLineBreaks } from "./line-breaks.js";
import { isChosen } from "./outline.js";
import { layOut } from "./slides.js";
import { onChange } from "./state.js";
import { talk } from "./talk.js";

/** @typedef {import("./talk.js").Part} Part */

/**
 * Returns the template with a lesson's pages that are not slides of text: its figures and its polls.
 * @param {Part} lessonPart
 */
const stillsOf = ({ page }) => page.querySelector(/** @type {"template"} */ ("template.handout-stills"));

/**
 * Returns the chosen rows in the order of their steps, with each prediction before the figure that gives
 * its answer away.
 * @param {Part} lessonPart
 */
function printedRows({ steps }) {
  const chosen = steps.filter(({ row, question }) => isChosen(row) && (!question || isChosen(question)));
  return [...new Set(chosen.flatMap(({ row }) => [...chosen.flatMap((s) => (s.row === row && s.question) || []), row]))];
}

/**
 * @param {Part} lessonPart
 * @param {HTMLElement} row
 * @param {string} [titleText]
 */
function pagesOf(lessonPart, { dataset: { key = "", kind, heading = "" } }, titleText = heading) {
  const selector = `.slide[data-name="${CSS.escape(key)}"]`;
  const stills = [...stillsOf(lessonPart)?.content.querySelectorAll(selector) ?? []];
  return (stills.length > 0 ? stills : [...lessonPart.page.querySelectorAll(selector)].slice(0, 1)).map((original) => {
    const slide = document.importNode(original, true);
    slide.removeAttribute("hidden");
    const title = create("h2", { textContent: titleText, hidden: kind === "title" });
    return create("div", { className: "handout-page" }, title, slide);
  });
}

/** Returns the talk's pages. Its questions are numbered, and the last page answers them. */
function allPages() {
  const answers = create("ol");
  const pages = talk().filter(stillsOf).flatMap((lessonPart) => printedRows(lessonPart).flatMap((row) => {
    const answer = stillsOf(lessonPart)?.content.querySelector(`.printed-answer[data-name="${CSS.escape(row.dataset.key ?? "")}"]`);
    if (!answer) return pagesOf(lessonPart, row);
    answers.append(create("li", {}, document.importNode(answer, true)));
    return pagesOf(lessonPart, row, `${say("room.poll.question")} ${answers.childElementCount}`);
  }));
  if (answers.childElementCount === 0) return pages;
  return [...pages, create("div", { className: "handout-answers" }, create("h2", {}, say("room.handout.answers")), answers)];
}

/** @type {"compact" | "slides"} The browser's own Print command repeats the last choice. */
let layout = "compact";

/** @param {"compact" | "slides"} chosen */
async function printAs(chosen) {
  layout = chosen;
  await Promise.allSettled([...images.values()].map((image) => image.decode()));
  print();
}

function clear() {
  document.querySelector(".handout")?.remove();
  delete document.documentElement.dataset.handout;
}

function build() {
  clear();
  const pages = allPages();
  if (pages.length === 0) return;
  document.documentElement.dataset.handout = layout;
  document.body.prepend(create("div", { className: "handout" }, ...pages)); // first, so that its pictures find their own ids
  const join = find(".handout .slide-join"); // only the current lesson's title has the room's code
  if (join) find('.handout [data-kind="title"]')?.append(join);
  controlLineBreaks();
  if (layout === "slides") all(".handout .slide").forEach(layOut);
}

/** @type {Map<string, HTMLImageElement>} Printing does not wait for an image, so each is loaded in advance. */
const images = new Map();

function loadImages() {
  for (const image of talk().flatMap((lessonPart) => [...stillsOf(lessonPart)?.content.querySelectorAll(".printed-picture > img") ?? []])) {
    const src = image.getAttribute("src") ?? "";
    if (!images.has(src)) images.set(src, create("img", { src }));
  }
}

if (role === "drive") onChange(loadImages);
if (role !== "view") {
  addEventListener("beforeprint", build);
  addEventListener("afterprint", clear);
  onAction("print", () => printAs("compact"));
  onAction("print-slides", () => printAs("slides"));
}
