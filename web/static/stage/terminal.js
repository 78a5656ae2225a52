// The Redis console's terminal: its focus and its buttons. Package wasm/playground writes its content.
import { find, isTouchScreen } from "../../lib/dom.js";
import { onEvent } from "../../lib/events.js";
import { hasState, sendCommand, stateOf, watchState } from "../../lib/figure.js";
import { clusterKey, readSession, writeSession } from "../../lib/saved.js";
import { offerLinkedCommand } from "./terminal-link.js";
import { setUpPrompt } from "./terminal-prompt.js";
import { setUpQuestion } from "./terminal-question.js";
import { offerWords } from "./terminal-words.js";

const TAKES_LETTERS = "input:not([type=range]), textarea, [contenteditable], dialog, [popover]";

export function setUpTerminal() {
  const stage = document.getElementById("stage");
  const terminal = find(".terminal");
  const field = terminal?.querySelector("textarea");
  const nodeMenu = terminal?.querySelector("select");
  const form = field?.form;
  if (!stage || !terminal || !form || !nodeMenu) return;

  setUpPrompt(terminal, form, field);
  followOpening(stage, terminal, field);
  redirectLetters(field);
  setUpLog(terminal, form);
  setUpQuestion(stage, terminal, () => focusUnlessTouch(field));
  offerWords(terminal, field);

  // The viewer cannot read the form until it is sent.
  nodeMenu.addEventListener("change", () => sendCommand(stage, "console-node", nodeMenu.value));
  field.addEventListener("input", () => {
    if (!field.value) sendCommand(stage, "console-emptied");
  });

  // A room's next scene may gain or lose an empty cluster's terminal.
  watchState(stage, ["emptyCluster"], () => lockstepViewer.send("resized", stage));

  // A room chooses the run itself, and its clicker needs the keys.
  const hint = find(".terminal-hint", terminal);
  if (hasState(stage, "emptyCluster") && !document.body.dataset.room) {
    keepWork(stage);
    if (hint) offerLinkedCommand(form, field, hint);
    focusUnlessTouch(field);
  }

  hint?.addEventListener("click", ({ target }) => {
    if (!(target instanceof HTMLButtonElement)) return;
    if (target.dataset.node) {
      nodeMenu.value = target.dataset.node;
      submitCommand(field, target.value);
    }
    focusUnlessTouch(field);
  });
}

/**
 * Moves the focus in and out of the terminal, as a dialog would.
 * @type {(stage: HTMLElement, terminal: HTMLElement, field: HTMLElement) => void}
 */
function followOpening(stage, terminal, field) {
  let opener = ""; // a selector, because the picture may be redrawn meanwhile

  watchState(stage, ["terminal"], () => {
    const focused = document.activeElement;
    lockstepViewer.send("resized", stage);

    if (hasState(stage, "terminal")) {
      const thing = focused?.getAttribute("data-thing");
      opener = thing ? `[data-thing="${CSS.escape(thing)}"]` : ".to-console";
      field.focus();
    } else if (focused === document.body || terminal.contains(focused)) {
      focusFirstVisible(stage, [opener, ".more", "[data-do=hands]"]);
    }
  });

  terminal.addEventListener("keydown", (event) => {
    if (event.key === "Escape" && !event.isComposing) sendCommand(stage, "console-close");
  });
}

/** @type {(stage: HTMLElement, selectors: string[]) => void} */
function focusFirstVisible(stage, selectors) {
  const candidates = selectors.map((selector) => find(selector, stage));
  candidates.find((element) => element?.checkVisibility())?.focus({ preventScroll: true });
}

/**
 * Sends letters to the prompt while it is shown. After a tap on the picture, "SET lock a" would
 * otherwise be a series of shortcuts.
 * @param {HTMLElement} field
 */
function redirectLetters(field) {
  /** @param {KeyboardEvent} event */
  const redirect = (event) => {
    const isModified = event.ctrlKey || event.metaKey || event.altKey;
    if (isModified || !/^[a-z]$/i.test(event.key)) return;
    if (event.target instanceof Element && event.target.closest(TAKES_LETTERS)) return;
    if (!field.checkVisibility() || find("dialog:modal")) return;

    event.stopPropagation();
    field.focus();
  };
  addEventListener("keydown", redirect, true);
}

/** @type {(terminal: HTMLElement, form: HTMLFormElement) => void} */
function setUpLog(terminal, form) {
  const log = find(".terminal-log", terminal);
  if (!log) return;

  // The log's column is reversed, so its newest line is at 0.
  form.addEventListener("submit", () => log.scrollTo(0, 0));

  // Keys scroll the log, and do not move the playhead.
  log.addEventListener("keydown", (event) => {
    if (event.key !== "Escape") event.stopPropagation();
  });
}

/**
 * Returns to what this browser tab has done on the cluster, unless a link names a run.
 * @param {HTMLElement} stage
 */
function keepWork(stage) {
  const key = clusterKey(stateOf(stage).scenario ?? "");
  const kept = readSession(key);
  if (kept && !location.hash) history.replaceState(null, "", kept);
  onEvent(window, "lockstep-leaving", () => writeSession(key, location.hash));
}

/**
 * Sends a command through the prompt, and keeps what was half typed there.
 * @type {(field: HTMLTextAreaElement, command: string) => void}
 */
function submitCommand(field, command) {
  const halfTyped = field.value;
  field.value = command;
  field.form?.requestSubmit();
  field.value = halfTyped;
}

/**
 * On a phone, the keyboard would cover the picture.
 * @param {HTMLElement} field
 */
function focusUnlessTouch(field) {
  if (!isTouchScreen()) field.focus({ preventScroll: true });
}
