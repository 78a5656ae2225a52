// A stage that has a card of controls beside one view: the playground, a challenge or the editor.
// As the view changes, this file keeps the focus and the scroll position where the learner needs them.
import { all, find, watchAttributes } from "../../lib/dom.js";
import { stateOf, watchState } from "../../lib/figure.js";
import { setUpDetails } from "./details.js";

export function setUpCard() {
  const stage = document.getElementById("stage");
  if (!stage) return;
  const editor = document.getElementById("program");
  const card = editor ?? find(".lab, .lock-panel, .goals, .series", stage);
  if (!card) return;

  setUpDetails(stage, editor !== null);
  closeMenuAfterPanelTools(stage);
  openFailuresOnLanes(stage);
  keepFocusWhenTabsHide(stage);
  watchState(stage, ["replay"], () => revealPicture(stage));
  for (const button of all("[data-do=start-over]", stage)) {
    button.addEventListener("click", () => returnToCard(card));
  }
}

/**
 * These tools are not the viewer's commands, which close the menu by themselves.
 * @param {HTMLElement} stage
 */
function closeMenuAfterPanelTools(stage) {
  const closeMenu = () => document.getElementById("tools")?.hidePopover();
  find(".panel-tools", stage)?.addEventListener("click", closeMenu, true);
}

/**
 * A failed check opens on its lanes, which show the whole run at once. Playing it shows the animation.
 * @param {HTMLElement} stage
 */
function openFailuresOnLanes(stage) {
  const failure = find(".check-replay");
  if (!failure) return;

  const state = stateOf(stage);
  const chooseView = () => {
    if (!failure.hidden && state.mode !== "playing") state.lanes = "whole";
    else if (state.lanes === "whole") delete state.lanes;
  };
  /** @param {MutationRecord[]} writes */
  const onHiddenWritten = (writes) => {
    if (writes.some((write) => write.oldValue !== failure.getAttribute("hidden"))) chooseView();
  };
  watchState(stage, ["shown"], chooseView);
  watchAttributes(failure, ["hidden"], onHiddenWritten, { attributeOldValue: true });
}

/**
 * The tabs disappear when the simple picture returns. The focus must not be lost with them.
 * @param {HTMLElement} stage
 */
function keepFocusWhenTabsHide(stage) {
  // By the time that the tabs have gone, the browser may have reset document.activeElement.
  let lastFocused = document.activeElement;
  document.addEventListener("focusin", () => {
    lastFocused = document.activeElement;
  });

  const moveFocus = () => {
    if (!lastFocused?.closest(".views") || lastFocused.checkVisibility()) return;
    const buttons = all(".moves .btn, .repair-card, [data-do=play]", stage);
    buttons.find((button) => button.checkVisibility())?.focus({ preventScroll: true });
  };
  watchState(stage, ["tab"], moveFocus, { subtree: true });
}

/**
 * Scrolls the picture into sight. With details, the sticky controls may be covering its lower part.
 * @param {HTMLElement} stage
 */
function revealPicture(stage) {
  if (!stage.matches(".detailed")) {
    scrollTo(0, 0);
    return;
  }

  const view = find(".stage-main", stage)?.getBoundingClientRect();
  const controls = find(".controls", stage)?.getBoundingClientRect();
  if (!view || !controls) return;
  const covered = Math.max(0, view.bottom - controls.top);
  scrollBy(0, Math.min(view.top, covered));
}

/** @param {HTMLElement} card */
function returnToCard(card) {
  const controls = ".field :is(input, select), .experiments button, .lock-switch:not([hidden])";
  find(controls, card)?.focus({ preventScroll: true });
  scrollTo(0, 0);
}
