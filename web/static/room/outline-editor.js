// The presenter's outline: a checkbox that includes each row, and a button that goes to it.
import { ask, enterSlide } from "./clicker.js";
import { all, button, find, onAction, part, say, setPressed, setText, show, stage } from "./dom.js";
import { redlockSteps } from "./guide.js";
import { choice, choose, currentSlide, isChosen, isDefault, lesson, rows } from "./outline.js";
import { act, onChange, state } from "./state.js";

const storageKey = `lockstep.outline.${lesson}`;
const boxes = /** @type {HTMLInputElement[]} */ (all(".lecture-outline input"));

/** @returns {import("./outline.js").Choice} the last choice that this browser made for the lesson */
function load() {
  try {
    return { ...JSON.parse(localStorage.getItem(storageKey) ?? "{}") };
  } catch { // storage is blocked or damaged
    return {};
  }
}

const saved = load();

/** @param {(row: HTMLElement) => boolean} wanted */
async function tick(wanted) {
  const chosen = Object.fromEntries(rows.filter((row) => wanted(row) !== isDefault(row)).map((row) => [row.dataset.key, wanted(row)]));
  if (!await choose(chosen)) return;
  try {
    localStorage.setItem(storageKey, JSON.stringify(chosen));
  } catch { // the room still has the choice
  }
}

/**
 * Reports whether one row is a prediction about the other, which is a figure or a demo.
 * @param {HTMLElement} row
 * @param {HTMLElement} other
 */
const needs = ({ dataset: row }, { dataset: other }) =>
  row.kind === "predict" && (other.kind === "figure" || other.kind === "demo") && row.index === other.index && row.name === other.name;

boxes.forEach((box, i) => {
  box.addEventListener("change", () => {
    const { checked } = box;
    tick((row) => (row === rows[i] || (checked ? needs(rows[i], row) : needs(row, rows[i])) ? checked : isChosen(row)));
  });
  box.addEventListener("click", () => box.matches(":focus-visible") || box.blur()); // after a pointer click, Space advances again
});

/** A poll is opened, ended and revealed. */
const pressesPerPoll = 3;

/** @param {HTMLElement} row */
function presses({ dataset: { kind, index } }) {
  if (kind === "predict" || kind === "quiz") return pressesPerPoll;
  if (kind !== "figure") return Number(kind !== "demo");
  const scene = /** @type {HTMLTemplateElement | null} */ (find(`template[data-scene="${index}"]`))?.content;
  if (scene?.querySelector("[data-detail=steps]")) return redlockSteps + 1;
  const stops = scene?.querySelector("[data-waypoints]")?.getAttribute("data-waypoints")?.trim().split(" ").length ?? 1;
  return stops + Number(Boolean(scene?.querySelector(".control-switch")));
}

function draw() {
  const { screen, scene, poll } = state.room;
  const chosen = rows.filter(isChosen);
  /** @param {string[]} kinds */
  const count = (...kinds) => chosen.filter(({ dataset }) => kinds.includes(dataset.kind ?? "")).length;
  boxes.forEach((box, i) => { box.checked = chosen.includes(rows[i]); });
  setText(part("outline-total"), say("room.outline.total", {
    presses: chosen.reduce((sum, row) => sum + presses(row), 0), polls: count("predict", "quiz"), demos: count("demo"),
  }));
  show(button("outline-saved"), screen && !choice() && Object.keys(saved).length > 0);
  const { name = "", index = String(scene?.index) } = currentSlide()?.dataset ?? {};
  for (const element of all(".lecture-outline :is([data-room-do=scene], [data-room-do=slide])")) {
    setPressed(element, element.dataset.index === index && element.dataset.name === name && !screen?.demo);
    element.toggleAttribute("disabled", Boolean(screen?.task)); // the task covers every slide
  }
  for (const element of all(".lecture-outline :is([data-room-do=predict], [data-room-do=quiz])")) {
    setPressed(element, element.dataset.id === poll?.question);
    element.toggleAttribute("disabled", Boolean(poll));
  }
}

if (part("desk-scenes")) onChange(draw);
onAction("outline-all", () => tick(() => true));
onAction("outline-none", () => tick(() => false));
onAction("outline-reset", () => tick(isDefault));
onAction("outline-saved", () => tick((row) => Boolean(saved[row.dataset.key ?? ""] ?? isDefault(row))));
onAction("slide", (dataset) => enterSlide({ dataset }));
onAction("scene", (dataset) => (dataset.id ? enterSlide({ dataset }) : act({ do: "scene", index: Number(dataset.index) })));
onAction("quiz", ({ id }) => ask(id).run());
onAction("predict", ({ id, index }) => {
  if (index && (stage.dataset.live || index !== document.body.dataset.scene)) act({ do: "scene", index: Number(index) });
  return ask(id).run();
});
