// "Go to a slide": a menu of the talk's ticked slides and demos, and of the choices in the rounds.
import { run } from "./clicker.js";
import { part, render } from "./dom.js";
import { position } from "./navigation.js";
import { isChosen } from "./outline.js";
import { isPresenting } from "./present.js";
import { onChange, state } from "./state.js";
import { ownPart, steps } from "./talk.js";

const menu = /** @type {HTMLSelectElement | null} */ (part("slide-menu"));

/** Returns the indexes of the steps that the menu lists. Another page of the rounds can only be entered at its start. */
const entries = () => steps().flatMap(({ kind, row, poll }, i, list) => {
  const listed = row !== list[i - 1]?.row || (kind === "choice" && ownPart.rows.includes(row) && row.dataset.index === document.body.dataset.scene);
  return listed && !poll && isChosen(row) ? [i] : [];
});

function draw() {
  if (!menu || !isPresenting()) return;
  const [list, indexes, here] = [steps(), entries(), position()?.step];
  const options = indexes.map((i) => [list[i].label, String(i)]);
  render(menu, options, () => options.map(([label, value]) => new Option(label, value)));
  menu.disabled = Boolean(state.room.screen?.task); // a task covers every slide
  if (here && document.activeElement !== menu) menu.value = String(indexes.findLast((i) => i <= list.indexOf(here)));
}

let byPointer = false;

onChange(draw);
menu?.addEventListener("pointerdown", () => { byPointer = true; });
menu?.addEventListener("keydown", () => { byPointer = false; });
menu?.addEventListener("change", () => {
  const step = Number(menu.value);
  const { kind, row } = steps()[step];
  if (byPointer) menu.blur(); // the clicker's keys would choose another slide
  run([kind === "demo" ? { demo: "unavailable" in row.dataset ? "shop" : "start", step } : { goTo: step, animate: true }]);
});
