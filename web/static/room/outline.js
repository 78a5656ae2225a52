// The outline of a room's lesson, and the presenter's choice from it. See server/site/room_outline.go.
import { all, find } from "./dom.js";
import { act, changed, state } from "./state.js";

/** @typedef {Record<string, boolean>} Choice */

/** One element for each slide and, on the owner's pages, each poll and demo. Its data describes it. */
export const rows = all(".slide-progress > li");

export const slides = rows.filter(({ dataset }) => !["predict", "quiz", "demo"].includes(dataset.kind ?? ""));

/** The slug of the lesson, or "" for a scenario. */
export const lesson = find(".slide-progress")?.dataset.slug ?? "";

/** @type {Choice | undefined} A choice that the server has yet to confirm. */
let pending;

export const choice = () => pending ?? state.room.screen?.chosen;

/**
 * "Going deeper" is left out, unless an earlier release has stored the setting that included it.
 * @param {HTMLElement} row
 */
export const isDefault = ({ dataset }) => !("folded" in dataset) || Boolean(state.room.screen?.deeper);

/** @param {HTMLElement} row */
export function isChosen(row) {
  const chosen = choice()?.[row.dataset.key ?? ""];
  return typeof chosen === "boolean" ? chosen : isDefault(row);
}

/**
 * @param {Choice} chosen
 * @returns {Promise<boolean>} whether the room has stored it
 */
export async function choose(chosen) {
  pending = chosen;
  changed();
  const stored = await act({ do: "choose", index: Number(find("main.room")?.dataset.topic), chosen });
  if (stored) state.room.screen = { ...state.room.screen, chosen }; // the acknowledgement can precede the update
  if (pending === chosen) pending = undefined;
  changed();
  return stored;
}

/** Returns the slide that this page shows, or undefined for a learner's run. */
export function currentSlide() {
  const screen = state.exploring ? undefined : state.room.screen;
  const inScene = slides.filter(({ dataset }) => dataset.index === document.body.dataset.scene);
  const text = slides.find(({ dataset }) => (screen?.summary ? dataset.kind === "summary" : dataset.name && dataset.name === screen?.slide));
  return text ?? inScene.find(({ dataset }) => !dataset.name) ?? inScene.at(0);
}

/** Reports whether a slide of text covers the scene. */
export const showsText = () => Boolean(currentSlide()?.dataset.name);

/**
 * Returns the fields with which a command names a slide.
 * @param {{dataset: DOMStringMap}} slide
 */
export const addressOf = ({ dataset }) => ({ index: Number(dataset.index), slide: dataset.name });
