// Draws an answer in the Ask panel. An answer about a run has a chain of steps, from the cause to
// the event in question, and a click on a step moves the figure's playhead there.
import { create, find } from "../../lib/dom.js";
import { stateOf } from "../../lib/figure.js";
import { base, panel, part, phrases } from "./elements.js";
import { markUsed, revealPicture, viewerOf } from "./figures.js";
import { offerHelpAfterAnswer } from "./help.js";

/** @typedef {{event: number, time: string, text: string, fault?: boolean, source?: string}} Step */

/**
 * @typedef {object} Hit
 * @property {string} title
 * @property {string} source
 * @property {string} excerpt
 * @property {string} url
 * @property {string} [locator] A text fragment for the quoted row of a table.
 * @property {string} lang
 */

/** @typedef {{title: string, url: string}} Symptom */

/**
 * @typedef {object} Answer
 * @property {string} title
 * @property {string} [note]
 * @property {string} [source]
 * @property {Step[]} [steps]
 * @property {string} [hitsTitle]
 * @property {Hit[]} [hits] Related sections.
 * @property {Symptom[]} [symptoms] They follow a result that is not an exact match.
 * @property {string[]} [screen] A description of what is on screen.
 * @property {boolean} [decisive] It explains the failure on screen.
 */

/** @typedef {{figure: Element, run?: string}} Subject */

/** @type {Subject | undefined} What the chain on display is about. */
let explained;
/** @type {Answer | undefined} */
let displayed;

export const displayedAnswer = () => displayed;

/** @param {Subject | undefined} subject */
export function setChainSubject(subject) {
  explained = subject;
  dropStaleChain();
}

/** Replaces a chain whose run has left the picture, because its steps would point elsewhere. */
export function dropStaleChain() {
  if (!explained) return;
  const state = stateOf(explained.figure);
  const shown = state.shown || state.variant || state.run;
  if (!shown || shown === explained.run) return;
  explained = undefined;
  showAnswer({ title: phrases.stale });
}

export function clearSelection() {
  find(".ask-steps [aria-current]", panel)?.removeAttribute("aria-current");
  find(".ask-caption")?.remove();
}

/**
 * @param {Step} step
 * @param {HTMLElement} button
 */
function seek(step, button) {
  dropStaleChain();
  if (!explained) return;

  const { figure } = explained;
  markUsed(figure);
  clearSelection();
  button.ariaCurrent = "step";
  viewerOf(figure).send("select-event", figure, step.event);

  // The authored captions of a guided scene describe only its stops.
  find(".guided .stops", figure)?.append(create("li", { className: "ask-caption" }, step.text));
  revealPicture(figure);
}

/** @type {(step: Step, index: number, steps: Step[]) => HTMLElement} */
function stepItem(step, index, steps) {
  const time = create("small", { className: "num" }, step.time);
  const button = create("button", { type: "button" }, time, " ", step.text);
  const repeatsSource = step.source === steps[index - 1]?.source;
  if (step.source && !repeatsSource) button.append(" ", create("code", {}, step.source));
  button.onclick = () => seek(step, button);
  return create("li", { className: step.fault ? "ask-fault" : "" }, button);
}

/**
 * @param {URL} target
 * @param {string} title
 */
function linkTo(target, title) {
  const isTopOfThisPage = !target.hash && target.pathname === location.pathname;
  return create("a", { href: isTopOfThisPage ? "#lesson" : target.href }, title);
}

/** @param {Hit} hit */
function hitItem({ url, locator = "", title, source, excerpt, lang }) {
  const target = new URL(url, base);
  target.hash += locator;
  const link = linkTo(target, title);
  return create("li", { lang }, link, create("small", {}, source), create("p", {}, excerpt));
}

/** @param {Symptom} symptom */
const symptomItem = ({ url, title }) => create("li", {}, linkTo(new URL(url, base), title));

/** @param {Answer} answer */
function bodyOf({ steps, hitsTitle, hits, screen, symptoms }) {
  const body = [];
  if (steps) {
    const chain = create("ol", { className: "ask-steps" }, ...steps.map(stepItem));
    const summary = create("summary", {}, phrases.unfoldSteps);
    body.push(hits || screen ? create("details", {}, summary, chain) : chain);
  }
  if (hitsTitle) body.push(create("h3", {}, hitsTitle));
  if (hits) body.push(create("ol", { className: "ask-hits" }, ...hits.map(hitItem)));
  if (screen) {
    const summary = create("summary", {}, phrases.screen);
    const lines = screen.map((line) => create("p", {}, line));
    body.push(create("details", { className: "ask-screen" }, summary, ...lines));
  }
  if (symptoms) {
    body.push(create("h3", {}, phrases.symptoms));
    body.push(create("ul", { className: "ask-symptoms" }, ...symptoms.map(symptomItem)));
  }
  return body;
}

/** @param {Answer} answer */
export function showAnswer(answer) {
  displayed = answer;
  const { title, source, note, screen, decisive } = answer;
  const code = source ? create("code", {}, source) : "";
  part("status").replaceChildren(create("b", {}, title), code, create("p", {}, note ?? ""));
  part("answer").replaceChildren(...bodyOf(answer));

  // A model's reply about the screen matters more than the related sections.
  const modelIsFirst = part("slot").nextElementSibling === part("answer");
  if (screen && !modelIsFirst) part("slot").after(part("answer"));
  if (!screen && modelIsFirst) part("slot").before(part("answer"));

  offerHelpAfterAnswer(decisive);
}
