// The code page. It sends the program to the server and opens the resulting run on the stage.
// This file connects the page's controls to workbench.js, and starts the page.
import { byId, find } from "../../lib/dom.js";
import { onEvent } from "../../lib/events.js";
import { stateOf, watchState } from "../../lib/figure.js";
import { starter } from "./code.js";
import { importAsset, intent, isExercise, isHandler, page } from "./page.js";
import {
  checkLock,
  code,
  describeCode,
  followStage,
  hidePlaceholder,
  openedByLink,
  redraw,
  revealEditor,
  revealPictureBelow,
  run,
  runToSearch,
  shareCurrentCode,
} from "./workbench.js";

const stage = byId("stage");
const hasLockCheck = !isExercise && !isHandler;

/**
 * Returns the number of the editor's first line that matches, or 0.
 * @param {(line: string, index: number) => boolean} matches
 */
const findLine = (matches) => code.text().split("\n").findIndex(matches) + 1;

/**
 * Ctrl+Enter presses the main button. Where that is the lock check, Ctrl+Shift+Enter runs.
 * @param {KeyboardEvent} event
 */
function onShortcut(event) {
  if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
  if (event.target instanceof Element && event.target.closest("dialog, .ask-panel")) return;
  event.preventDefault();
  event.stopPropagation();
  if (hasLockCheck && !event.shiftKey) checkLock(true);
  else run(true);
}

/** Shows the sample solution, scrolled to the first line that differs from the starter. */
function showSolution() {
  code.replace(page.solution);
  revealEditor();
  const starterLines = starter.split("\n");
  const changed = findLine((line, index) => line !== starterLines[index]);
  // The editor keeps its scroll position while it lays out the new text, so wait for that frame.
  if (changed) requestAnimationFrame(() => setTimeout(() => code.editor().reveal(changed, true)));
}

function connectStageAndAsk() {
  if (page.faults) stateOf(stage).exploreFaults = page.faults;
  if (page.goal) stateOf(stage).exploreGoal = page.goal;
  onEvent(stage, "lockstep-search", (search) => {
    search.run = runToSearch();
  });
  find("[data-do=share]", stage)?.addEventListener("click", shareCurrentCode);
  onEvent(stage, "lockstep-found", revealPictureBelow);
  onEvent(byId("program"), "lockstep-code", (task) => Object.assign(task, describeCode()));
  watchState(stage, ["shown", "running"], followStage);
}

function connectControls() {
  byId("program-run").removeAttribute("disabled");
  byId("program-run").onclick = () => run(true);
  if (hasLockCheck) {
    const fencingSwitch = /** @type {HTMLInputElement} */ (byId("fencing-switch"));
    byId("program-check").removeAttribute("disabled");
    byId("program-check").onclick = () => checkLock(true);
    fencingSwitch.onchange = () => run(false, { fencing: fencingSwitch.checked });
  }
  const shortcutScope = isExercise ? document.body : byId("program");
  shortcutScope.addEventListener("keydown", onShortcut, { capture: true });

  byId("program-reset").onclick = code.reset;
  if (isExercise) byId("program-solution").addEventListener("click", showSolution);
  byId("program-restore").onclick = () => {
    code.restoreDraft();
    code.editor().focus();
  };

  const scenarios = /** @type {HTMLSelectElement | null} */ (byId("program-world"));
  scenarios?.addEventListener("change", () => {
    code.carryOver();
    location.assign(`?world=${encodeURIComponent(scenarios.value)}#rerun`);
  });
}

/** Does what the address asks for. If it names no run, a saved draft gets its own picture. */
function followIntent() {
  if (intent === "#edit") code.editor().focus();
  if (intent === "#rerun") byId("program-world")?.focus();

  const namesRun = intent.includes("=");
  const isEdited = code.text() !== starter;
  if (intent === "#run" || intent === "#rerun") run(true);
  else if (!namesRun && isEdited) run(false);

  if (namesRun ? openedByLink : isEdited || intent === "#rerun") hidePlaceholder();
}

/** @param {{createEditor?: Parameters<typeof code.upgrade>[0]}} codeMirror */
function useCodeMirror({ createEditor }) {
  if (!createEditor) return; // built without npm
  // In Safari before 16.4, the content security policy would block CodeMirror's styles.
  if (!("adoptedStyleSheets" in document)) return;

  code.upgrade(createEditor);
  const todo = findLine((line) => line.includes("// TODO"));
  if (todo) code.editor().reveal(todo);
  redraw();
}

connectStageAndAsk();
connectControls();
code.start();
if (stateOf(stage).shown) followStage(); // the viewer started first
followIntent();
importAsset(page.codemirror).then(useCodeMirror, console.warn);
