// The layout of the playground and of challenges: a card of controls beside one view.
(() => {
  "use strict";

  const stage = document.getElementById("stage");
  const editor = document.getElementById("program");
  const card = editor ?? stage?.querySelector(".lab, .goals");
  if (!stage || !card) return;

  /**
   * @param {Element} element
   * @param {string} attribute
   * @param {() => void} changed
   */
  const watch = (element, attribute, changed) => new MutationObserver(changed).observe(element, { attributeFilter: [attribute] });

  lockstepViewer.onStart(() => {
    const toggle = stage.querySelector("button.details");
    if (!(toggle instanceof HTMLButtonElement)) return;
    toggle.disabled = false;
    toggle.addEventListener("click", () => {
      const expand = "detail" in stage.dataset;
      if (expand) delete stage.dataset.detail;
      else stage.dataset.detail = toggle.value;
      toggle.setAttribute("aria-expanded", String(expand));
      stage.classList.toggle("detailed", expand || editor !== null);
      lockstepViewer.send("resized", stage);
    });
  });

  // A failed check opens on its lanes, which show the whole cause at once. Playing it shows the animation.
  const failure = document.querySelector(".check-replay");
  if (failure) {
    const chooseView = () => {
      if (!failure.hasAttribute("hidden") && stage.dataset.mode !== "playing") stage.dataset.lanes = "whole";
      else if (stage.dataset.lanes === "whole") delete stage.dataset.lanes;
    };
    watch(stage, "data-shown", chooseView);
    new MutationObserver((changes) => {
      if (changes.some((change) => change.oldValue !== failure.getAttribute("hidden"))) chooseView();
    }).observe(failure, { attributeFilter: ["hidden"], attributeOldValue: true });
  }

  // The tabs disappear when the simple picture returns. The focus must not be lost with them.
  let focused = document.activeElement; // the browser may have taken the focus from it already
  document.addEventListener("focusin", () => { focused = document.activeElement; });
  new MutationObserver(() => {
    if (!focused?.closest(".views") || focused.checkVisibility()) return;
    const next = [...stage.querySelectorAll(".moves .btn, .repair-card, [data-do=play]")].find((button) => button.checkVisibility());
    if (next instanceof HTMLElement) next.focus({ preventScroll: true });
  }).observe(stage, { subtree: true, attributeFilter: ["data-tab"] });

  watch(stage, "data-replay", () => {
    const view = stage.querySelector(".stage-main")?.getBoundingClientRect();
    const controls = stage.querySelector(".controls")?.getBoundingClientRect();
    if (!stage.matches(".detailed")) scrollTo(0, 0);
    else if (view && controls) scrollBy(0, Math.min(view.top, Math.max(0, view.bottom - controls.top)));
  });

  for (const button of stage.querySelectorAll("[data-do=start-over]")) {
    button.addEventListener("click", () => {
      const first = card.querySelector(".field :is(input, select), .experiments button, .setups button");
      if (first instanceof HTMLElement) first.focus({ preventScroll: true });
      scrollTo(0, 0);
    });
  }

  // The playground's front page starts playing, unless a link names a moment.
  let autoplay = "autoplay" in stage.dataset && !location.hash && !matchMedia("(prefers-reduced-motion: reduce)").matches;
  watch(stage, "data-mode", () => {
    const play = stage.querySelector("[data-do=play]");
    if (!autoplay || stage.dataset.mode !== "paused" || !(play instanceof HTMLElement)) return;
    autoplay = false;
    play.click();
  });
})();
