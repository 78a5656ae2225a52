// Draws the conclusion above the rows: whether the TTL fits or what still breaks, and its button.
import { create, setText } from "../../lib/dom.js";
import { state } from "./state.js";
import { panel, part } from "./view.js";

/** @import { Conclusion } from "./types.js" */

const box = part(".lock-conclusion");
const button = /** @type {HTMLButtonElement} */ (part(".lock-conclusion > button"));
const lastParagraph = part(".lock-closing");

/** Marks the conclusion as out of date. It keeps its space, so that the rows do not move. */
export const awaitConclusion = () => box.setAttribute("aria-busy", "true");

/** @param {Conclusion} [reply] */
export function drawConclusion(reply) {
  box.setAttribute("aria-busy", "false");
  box.hidden = !reply;
  if (!reply) return;

  const prompt = state.hasGivenTimes ? "" : reply.prompt;
  /** @type {Conclusion} */
  const conclusion = prompt ? { kind: "prompt", title: prompt, text: "" } : reply;
  box.dataset.kind = conclusion.kind;
  setText(part(".lock-conclusion > b"), conclusion.title);
  setText(part(".lock-conclusion > p"), conclusion.text);

  setText(button, conclusion.button ?? "");
  button.value = conclusion.enter ?? "";
  button.hidden = !conclusion.enter;

  drawClosing(conclusion);
}

/**
 * Returns a text in which some words are a link, or the plain text if they lead nowhere.
 * @param {string} text
 * @param {string} words
 * @param {{ href: string }} [target]
 */
function withLink(text, words, target) {
  const start = text.lastIndexOf(words);
  if (!target || start < 0) return [text];
  const link = create("a", { href: panel.dataset.base + target.href }, words);
  return [text.slice(0, start), link, text.slice(start + words.length)];
}

/**
 * Draws the last paragraph: the premise and the closing sentence, each with its link.
 * @param {Conclusion} conclusion
 */
function drawClosing(conclusion) {
  const { premise = "", premiseLink = "", closing = "", link = "" } = conclusion;
  const needsSpace = premise && closing && !lastParagraph.matches(":lang(zh)");
  const gap = needsSpace ? " " : "";
  if (lastParagraph.textContent === premise + gap + closing) return;

  lastParagraph.replaceChildren(
    ...withLink(premise, premiseLink, conclusion.checklist),
    gap,
    ...withLink(closing, link, conclusion.lesson),
  );
}

/** @param {(fields: Record<string, string>) => void} enter is given the button's fields when it is pressed */
export function onTry(enter) {
  button.addEventListener("click", () => {
    box.focus({ preventScroll: true }); // the button is about to go
    enter(Object.fromEntries(new URLSearchParams(button.value)));
  });
}
