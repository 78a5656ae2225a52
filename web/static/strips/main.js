// Lets the reader drag a challenge's fault, on the stage and in the cells of the ending's table. The
// server draws every position (server/internal/course/strips), so a drag only swaps pictures.
import { changesChart } from "../../lib/cards.js";
import { all, create } from "../../lib/dom.js";
import { onEvent } from "../../lib/events.js";
import { setFlag, stateOf, watchState } from "../../lib/figure.js";

/**
 * See strips.Frames.
 * @typedef {object} Frames
 * @property {string} label
 * @property {number} initial
 * @property {string} [fails]
 * @property {{x: number, said: string, caption: string, svg: string}[]} positions
 */

/** How long a failed request is not repeated, in milliseconds. */
const retryDelay = 10_000;
/** @type {Map<string, Promise<string>>} */
const replies = new Map();

/**
 * Fetches a reply once. The result is empty if that fails.
 * @param {string} url
 */
const load = (url) => {
  const reply = replies.get(url) ?? fetch(url)
    .then((response) => response.ok ? response.text() : Promise.reject(new Error(response.statusText)))
    .catch(() => {
      setTimeout(() => replies.delete(url), retryDelay);
      return "";
    });
  replies.set(url, reply);
  return reply;
};

/** @param {Element} element */
const widthInEms = (element) => element.clientWidth / parseFloat(getComputedStyle(element).fontSize);

/** @param {string} address of a card's sheet */
const startOf = (address) => address.replace(/\d+\/$/, "start/");

/** A story above its strips, with a handle. */
class Sheet {
  root = create("div", { className: "strips" });
  input = create("input", { type: "range", min: "0", autocomplete: "off" });
  picture = document.createElement("div");
  /** @type {Frames["positions"]} empty until loaded */
  positions = [];
  /** Says where the shown card fails, if it does. */
  fails = "";
  /** The address of the sheet, without its layout. */
  address = "";
  /** The address of the reply that is shown or awaited. */
  url = "";
  /** @type {number | undefined} where it opens, from 0 to 1; by default, at the challenge's own fault */
  opensAt;

  /**
   * @param {Element} parent
   * @param {(state: "loading" | "shown" | "moved" | "failed") => void} changed
   */
  constructor(parent, changed) {
    this.changed = changed;
    this.root.append(this.input, this.picture);
    parent.append(this.root);
    this.input.addEventListener("input", () => this.moveTo(this.input.valueAsNumber));
    this.input.addEventListener("keydown", (event) => {
      const keys = document.body.dataset.room ? /^(Arrow|Home|End)/ : /^(Arrow|Home|End|Page)/; // a clicker sends Page Down
      if (keys.test(event.key)) event.stopPropagation(); // the player has the same keys
    });
    this.followPointer();
    new ResizeObserver(() => this.show(this.address, true)).observe(this.root);
  }

  /** Names the one of strips.Layouts that suits the available space. */
  layout() {
    const { clientWidth: width, clientHeight: height } = this.root;
    const projected = document.body.matches(".room-screen");
    if (width >= 600 && height >= 420 && !projected) return "wide";
    return height >= width * 0.92 ? "tall" : "short";
  }

  /**
   * @param {string} address empty for no sheet
   * @param {boolean} [keepPosition]
   */
  async show(address, keepPosition = false) {
    if (address === this.address && this.root.clientWidth === 0) return;
    const url = address && address + this.layout();
    if (url === this.url) return;
    if (!keepPosition) {
      this.positions = [];
      this.root.removeAttribute("data-moved");
      this.changed("loading");
    }
    this.root.toggleAttribute("data-swapped", this.positions.length > 0);
    this.address = address;
    this.url = url;
    if (!url) return;
    const reply = await load(url);
    if (url !== this.url) return;
    if (!reply) {
      this.positions = [];
      this.changed("failed");
      return;
    }
    /** @type {Frames} */
    const frames = JSON.parse(reply);
    const first = this.opensAt === undefined ? frames.initial : Math.round(this.opensAt * (frames.positions.length - 1));
    const position = this.positions.length === frames.positions.length ? this.input.valueAsNumber : first;
    this.positions = frames.positions;
    this.fails = frames.fails ?? "";
    this.input.max = String(frames.positions.length - 1);
    this.input.setAttribute("aria-label", frames.label);
    this.draw(position);
    this.changed("shown");
  }

  /**
   * Shows a sheet afresh, even if it is the current one.
   * @param {string} address
   * @param {number} [at] see opensAt
   */
  open(address, at) {
    this.opensAt = at;
    this.address = this.url = "";
    this.show(address);
  }

  /** @param {number} position */
  draw(position) {
    const { svg, said } = this.positions[position];
    this.picture.innerHTML = svg;
    this.input.value = String(position);
    this.input.setAttribute("aria-valuetext", said);
  }

  /** @param {number} position */
  moveTo(position) {
    this.root.toggleAttribute("data-moved", true);
    this.root.toggleAttribute("data-tried", true);
    this.draw(position);
    this.changed("moved");
  }

  /**
   * The whole picture is the track, and a tap on one of the handle's arrows moves it by a step.
   * A finger may be about to scroll, so it acts only once it moves sideways or lifts.
   */
  followPointer() {
    const { root } = this;
    const slop = 4;
    /** @type {{id: number, start: number, offset: number, xs: number[], step: number, dragging: boolean} | undefined} */
    let drag;
    /** @param {PointerEvent} event */
    const follow = ({ clientX }) => {
      if (drag?.xs.length !== this.positions.length) return;
      const { xs, offset } = drag;
      const distances = xs.map((x) => Math.abs(x + offset - clientX));
      const position = distances.indexOf(Math.min(...distances));
      if (position !== this.input.valueAsNumber) this.moveTo(position);
    };
    root.addEventListener("pointerdown", (event) => {
      const svg = this.picture.querySelector("svg");
      const toScreen = svg?.getScreenCTM();
      const handle = svg?.querySelector(".handle")?.getBoundingClientRect();
      if (!svg || !toScreen || !handle || !event.isPrimary || event.button !== 0 || this.positions.length === 0) return;
      const xs = this.positions.map(({ x }) => toScreen.e + toScreen.a * svg.viewBox.baseVal.width * x / 1000);
      const onHandle = event.clientY >= handle.top && event.clientX >= handle.left && event.clientX <= handle.right;
      const offset = onHandle ? event.clientX - xs[this.input.valueAsNumber] : 0;
      const third = handle.width / 3;
      const step = onHandle ? Number(event.clientX > handle.right - third) - Number(event.clientX < handle.left + third) : 0;
      drag = { id: event.pointerId, start: event.clientX, offset, xs, step, dragging: event.pointerType === "mouse" && !onHandle };
      root.setPointerCapture(event.pointerId);
      if (!document.body.matches(".room-drive, .room-screen")) this.input.focus({ preventScroll: true }); // a clicker may send arrows
      if (drag.dragging) follow(event);
    });
    root.addEventListener("mousedown", (event) => event.preventDefault()); // it would take the focus from the input
    root.addEventListener("pointermove", (event) => {
      if (drag?.id !== event.pointerId) return;
      drag.dragging ||= Math.abs(event.clientX - drag.start) > slop;
      if (drag.dragging) follow(event);
    });
    root.addEventListener("pointerup", (event) => {
      if (drag?.id !== event.pointerId) return;
      const next = this.input.valueAsNumber + drag.step;
      if (drag.dragging || drag.step === 0) follow(event);
      else if (next in this.positions) this.moveTo(next);
    });
    root.addEventListener("lostpointercapture", () => { drag = undefined; });
  }
}

/**
 * Covers a result's story with its sheet.
 * @param {HTMLElement} stage
 * @param {Element} hosts
 */
const attachToStage = (stage, hosts) => {
  const goals = [...stage.querySelectorAll(/** @type {"div"} */ (".goal"))];
  const before = stage.querySelector(/** @type {"button"} */ (".show-before"));
  const caption = stage.querySelector(".sheet-answer > b");
  const fails = stage.querySelector(".sheet-answer > small");

  /** @type {string | undefined} The run of a card whose sheet is shown ahead of its grade. */
  let picked;

  /** Returns the current challenge, and its repair. A repair is its own. */
  const round = () => {
    const index = goals.findIndex(({ dataset }) => dataset.for === stateOf(stage).challenge);
    const goal = goals[index]?.dataset;
    const repair = goal?.kind === "break" ? goals[index + 1]?.dataset : goal;
    return { goal, repair, cards: all(`.moves[data-for="${repair?.for}"] [data-card][data-of="${repair?.for}"]`, stage) };
  };

  /** Returns the address of the shown run's sheet, or "". A break's solution is the start of its repair. */
  const address = () => {
    const { goal, repair, cards } = round();
    if (!repair?.strips) return "";
    const shown = picked ?? stateOf(stage).shown;
    const card = cards.findIndex(({ dataset }) => dataset.card === shown);
    if (card >= 0) return `${repair.strips}${card}/`;
    const starts = goal === repair ? [goal.run] : [goal.solution, goal.winningTaps];
    return starts.includes(shown) ? `${repair.strips}start/` : "";
  };

  const preloadCards = () => {
    const { repair, cards } = round();
    cards.forEach((card, i) => {
      if (changesChart(card)) load(`${repair.strips}${i}/${sheet.layout()}`);
    });
  };

  let current = "";
  let loaded = false;
  const reveal = () => {
    const shown = loaded && stateOf(stage).story === "rests";
    setFlag(stage, "hasStrips", shown);
    if (before) before.hidden = !shown || current.endsWith("/start/");
  };
  /** The attempt's answer is about one run. For any other, the page shows the position's caption. */
  const describe = () => {
    const isBefore = sheet.address !== current;
    if (!loaded || !(isBefore || picked || sheet.root.hasAttribute("data-moved"))) {
      delete stateOf(stage).sheet;
      return;
    }
    if (isBefore) stateOf(stage).sheet = "before";
    else stateOf(stage).sheet = picked ? "picked" : "moved";
    caption?.replaceChildren(sheet.positions[sheet.input.valueAsNumber].caption);
    fails?.replaceChildren(sheet.fails);
  };
  const sheet = new Sheet(hosts, (state) => {
    if (state !== "moved") {
      loaded = state === "shown";
      reveal();
    }
    if (state === "shown") preloadCards();
    describe();
  });
  let lastChallenge = stateOf(stage).challenge;
  const update = () => {
    if (current !== address()) { // while the run plays, so that the sheet is ready for its result
      const sameRound = address() !== "" && startOf(address()) === startOf(current);
      current = address();
      before?.setAttribute("aria-pressed", "false");
      sheet.show(current, sameRound && !document.body.dataset.room);
    } else if (stateOf(stage).sheet && current === startOf(current) && stateOf(stage).challenge !== lastChallenge) {
      sheet.open(current); // a repair shares its break's sheet, and must start from the damage
    }
    lastChallenge = stateOf(stage).challenge;
    reveal();
    const table = stage.querySelector(".goals[data-table]")?.getAttribute("data-table");
    if (table && goals.at(-1)?.dataset.for === stateOf(stage).challenge) load(`${table}short`); // the server computes it meanwhile
  };
  watchState(stage, ["shown", "challenge", "story"], update);
  update();
  onEvent(stage, "lockstep-move", (move) => {
    if (!changesChart(move)) return;
    picked = move.dataset.card;
    update();
  });
  watchState(stage, ["phase"], () => {
    picked = undefined;
    update();
    describe();
  });
  before?.addEventListener("click", () => {
    const pressed = before.getAttribute("aria-pressed") !== "true";
    before.setAttribute("aria-pressed", String(pressed));
    sheet.show(pressed ? startOf(current) : current, true);
  });
  // Ask explains the run that was played, so the picture returns to it.
  onEvent(document, "lockstep:ask", () => {
    if (!stateOf(stage).sheet) return;
    before?.setAttribute("aria-pressed", "false");
    sheet.open(current);
  });
};

/**
 * Returns where a point lies between a cell's first and last position, from 0 to 1.
 * @param {SVGRectElement} cell
 * @param {number} clientX
 */
const placeIn = (cell, clientX) => {
  const { x } = new DOMPoint(clientX).matrixTransform(cell.getScreenCTM()?.inverse());
  const first = Number(cell.dataset.first), last = Number(cell.dataset.last);
  return Math.min(Math.max((x - first) / (last - first), 0), 1);
};

/**
 * Fills in the ending's table, and opens the sheet of a cell.
 * @param {HTMLElement} table
 */
const attachToTable = (table) => {
  const picture = table.querySelector("div");
  const status = table.querySelector(/** @type {"span"} */ ("[role=status]"));
  const dialog = table.querySelector("template")?.content.querySelector("dialog");
  const story = dialog?.querySelector(".cell-story");
  if (!picture || !status || !dialog || !story) return;
  document.body.append(dialog);
  const sheet = new Sheet(story, (state) => {
    if (state === "moved") return;
    if (state !== "shown") sheet.picture.textContent = state === "failed" ? status.dataset.failed ?? "" : "";
    sheet.input.hidden = state !== "shown";
    if (state === "shown") sheet.input.focus({ preventScroll: true });
  });

  let url = "";
  new ResizeObserver(async () => {
    if (table.clientWidth === 0) dialog.close(); // a room has left the ending
    const wanted = table.dataset.table + (widthInEms(table) > 40 ? "wide" : "short");
    if (table.clientWidth === 0 || wanted === url) return;
    url = wanted;
    const svg = await load(wanted);
    if (wanted !== url) return;
    if (svg) picture.innerHTML = svg;
    else status.textContent = status.dataset.failed ?? "";
  }).observe(table);

  /** @param {Event} event */
  const open = (event) => {
    const cell = event.target instanceof SVGRectElement && event.target.dataset.cell ? event.target : null;
    if (!cell) return;
    event.preventDefault();
    event.stopPropagation(); // the stage has the same keys
    const at = event instanceof MouseEvent ? placeIn(cell, event.clientX) : undefined;
    dialog.querySelector("h2")?.replaceChildren(cell.dataset.title ?? "");
    dialog.showModal();
    sheet.open(`${table.dataset.table}${cell.dataset.cell}/`, at);
  };
  picture.addEventListener("click", open);
  picture.addEventListener("keydown", (event) => {
    if (event.key === "Enter" || event.key === " ") open(event);
  });
  dialog.addEventListener("click", ({ target }) => {
    if (target === dialog) dialog.close(); // the backdrop
  });
};

const stage = document.getElementById("stage");
const hosts = stage?.querySelector(".hosts");
if (stage && hosts) attachToStage(stage, hosts);
const table = document.querySelector(/** @type {"figure"} */ (".ending-table"));
if (table) attachToTable(table);
