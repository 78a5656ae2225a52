// Shows the words and the buttons for the phase that the viewer publishes, and sends it the
// learner's cards and sliders. See ChallengeState in bridge.js.
(() => {
  "use strict";

  const stage = document.getElementById("stage");
  const text = stage?.querySelector(/** @type {"div"} */ (".challenge-text"));
  if (!stage || !text) return;

  const missesBeforeHint = 2;
  const missesBeforeSolution = 3;

  /** @type {(selector: string, within?: Element) => HTMLElement[]} */
  const all = (selector, within = stage) => [...within.querySelectorAll(/** @type {"div"} */ (selector))];
  /** @param {string} selector of elements that each challenge has */
  const current = (selector) => all(`[data-for]:not([hidden]) ${selector}`);

  let challenge = stage.dataset.challenge;
  /** @type {Set<string | undefined>} The runs that have missed its goal. */
  const misses = new Set();
  let shownHint = -1;

  /** @param {number} index */
  const showHint = (index) => {
    shownHint = index;
    current(".hint-asked").forEach((hint, i) => {
      if (i <= index) hint.toggleAttribute("open", true);
      hint.classList.toggle("shown", i === index);
    });
    text.classList.toggle("hinted", index >= 0);
  };

  /** Shows one challenge of the rounds. Once a break is solved, the goal is that of its repair. */
  const showChallenge = () => {
    for (const part of all("[data-for]")) part.hidden = part.dataset.for !== stage.dataset.challenge;
    const { repair } = all(".goal:not([hidden])")[0].dataset;
    const solved = stage.dataset.phase === "solved";
    const leadsOn = solved && repair && !document.documentElement.matches(".inline");
    for (const goal of all(".goal")) {
      if (leadsOn) goal.hidden = goal.dataset.for !== repair;
      goal.classList.toggle("met", solved && !leadsOn);
    }
    const { round } = all(".goal:not([hidden])")[0].dataset;
    if (round) document.getElementById("play-title")?.replaceChildren(round);
    if (challenge === stage.dataset.challenge) return;
    challenge = stage.dataset.challenge;
    misses.clear();
    showHint(-1);
    if (document.body.dataset.room) return;
    const id = challenge?.split("/")[1] ?? "";
    history.replaceState(null, "", id + location.search + location.hash);
    for (const link of document.querySelectorAll(/** @type {"a"} */ (".langs a"))) link.href = new URL(id, link.href).href;
  };

  const showMoment = () => {
    const index = Number(stage.dataset.moment);
    const names = current(".moment-name");
    names.forEach((name, i) => { name.hidden = i !== index; });
    current(".moment-dots i").forEach((dot, i) => dot.classList.toggle("current", i === index));
    for (const button of current("[data-do=moment]")) {
      button.setAttribute("aria-disabled", String(index === (button.dataset.arg === "back" ? 0 : names.length - 1)));
    }
  };

  const restMillis = 250;
  let restTimer = 0;
  /** The picture gets its targets a few frames after its phase, so only one at rest can lack them. */
  const showTargets = () => {
    text.classList.toggle("no-targets", false);
    clearTimeout(restTimer);
    if (stage.dataset.phase !== "waiting") return;
    restTimer = window.setTimeout(() => text.classList.toggle("no-targets", !stage.querySelector("[data-tap]")), restMillis);
  };

  /** The last of several hints usually is the solution, so it appears only on request. */
  const lastUnaskedHint = () => {
    const count = current(".hint-asked").length;
    return count > 1 ? count - 2 : count - 1;
  };

  const showAnswer = () => {
    const { phase, shown: attempt } = stage.dataset;
    if (phase === "missed" && !misses.has(attempt)) {
      misses.add(attempt);
      if (misses.size >= missesBeforeHint) showHint(Math.max(shownHint, Math.min(shownHint + 1, lastUnaskedHint())));
    }
    for (const reply of all("[data-reply-to]")) reply.hidden = reply.dataset.replyTo !== attempt;
    for (const card of all("[data-card]")) card.classList.toggle("failed", misses.has(card.dataset.card));
    all(".offered-solution")[0].hidden = misses.size < missesBeforeSolution;
    text.classList.toggle("replied", current(`[data-reply-to][data-in~="${phase}"]:not([hidden])`).length > 0);
    text.classList.toggle("tapped", all(".moves[data-tapped]:not([hidden])").length > 0);
    if (phase === "solved") dispatchEvent(new Event("lockstep-solved"));
  };

  /** @type {Element | null} The browser may already have taken the focus from it. */
  let focused = null;
  document.addEventListener("focusin", () => { focused = document.activeElement; });

  // A ring on a card that the script has focused would look like advice to someone who taps.
  addEventListener("keydown", () => stage.toggleAttribute("data-keyboard", true), true);
  addEventListener("pointerdown", () => stage.removeAttribute("data-keyboard"), true);

  /** Moves the focus to the next move if its element has gone with the last phase. */
  const keepFocus = () => {
    if (!focused || (focused.getClientRects().length > 0 && !focused.matches("svg.scene"))) return; // a removed target leaves it there
    const candidates = [".rounds-ending", "[data-tap] > .hit", ".repair-card:not(.failed)", ".repair-sliders input", ".moves .btn-main", "[data-do=step]", "[data-do=play]"];
    candidates.flatMap((selector) => all(selector)).find((element) => element.getClientRects().length > 0)?.focus({ preventScroll: true });
    stage.querySelector(".host > svg:not(:focus)")?.removeAttribute("tabindex"); // or a tap beside a target would outline it
  };

  let announcedGoal = all(".goal:not([hidden]) h2")[0];
  const announce = () => {
    const goal = all(".goal:not([hidden]) h2")[0];
    all("#challenge-status")[0].textContent = `${text.innerText} ${goal === announcedGoal ? "" : goal.textContent}`;
    announcedGoal = goal;
  };

  const settlingMillis = 500;
  let settledPhase = stage.dataset.phase;
  let settlingTimer = 0;
  /** Keeps a tap that was meant for the last phase's controls from reaching the new ones. */
  const settle = () => {
    if (stage.dataset.phase === settledPhase) return;
    settledPhase = stage.dataset.phase;
    stage.toggleAttribute("data-settling", true);
    clearTimeout(settlingTimer);
    settlingTimer = window.setTimeout(() => stage.removeAttribute("data-settling"), settlingMillis);
  };

  /** An earlier release kept the ending in the last round's address. */
  const leaveIfFinished = () => {
    const finish = stage.querySelector(/** @type {"a"} */ ("a.finish"));
    if (finish && stage.dataset.phase === "finished") location.replace(finish.pathname);
  };

  const unmark = () => all(".chosen").forEach((move) => move.classList.remove("chosen"));
  stage.addEventListener("close", unmark, true); // the tap only opened the console

  const stateOf = () => {
    const { phase, moment, run, shown = run } = stage.dataset;
    return [stage.dataset.challenge, phase, moment, shown].join(" ");
  };
  let lastState = stateOf();
  new MutationObserver(() => {
    const changed = lastState !== stateOf();
    if (changed) unmark();
    lastState = stateOf();
    settle();
    leaveIfFinished();
    showChallenge();
    showMoment();
    showAnswer();
    if (changed) text.classList.remove("asked");
    showTargets();
    requestAnimationFrame(() => {
      if (changed && stage.dataset.phase !== "browsing") announce(); // the player tells its own steps
      keepFocus();
    });
  }).observe(stage, { attributeFilter: ["data-phase"] });
  new MutationObserver(showTargets).observe(stage, { attributeFilter: ["data-mode"] }); // a message may have arrived
  new MutationObserver(showTargets).observe(all("[data-part=stage]")[0], { childList: true, subtree: true });

  for (const button of all("[data-hint-button]")) {
    button.addEventListener("click", () => {
      /** @type {HTMLElement | null} */ (button.closest("[popover]"))?.hidePopover();
      showHint((shownHint + 1) % current(".hint-asked").length);
      text.classList.add("asked");
      announce();
    });
  }

  /** @type {(button: HTMLElement, command: string, arg: () => string) => void} */
  const sendOnClick = (button, command, arg) => button.addEventListener("click", () => {
    if (!stage.dispatchEvent(new CustomEvent("lockstep-move", { detail: button, cancelable: true }))) return; // a room takes it as a vote
    unmark();
    button.classList.add("chosen");
    lockstepViewer.sendLatest(stage, "do", stage, command, arg());
  });
  for (const card of all("[data-card]")) sendOnClick(card, "card", () => `${card.dataset.card} ${card.dataset.of}`);

  const sliders = [...stage.querySelectorAll(/** @type {"input"} */ (".repair-sliders input"))];
  /** @param {HTMLInputElement} slider */
  const chosenValue = (slider) => slider.closest("label")?.querySelectorAll("data")[slider.valueAsNumber];
  for (const slider of sliders) {
    slider.addEventListener("keydown", (event) => event.stopPropagation()); // the arrows would also step the player
    slider.addEventListener("input", () => {
      const label = chosenValue(slider)?.textContent ?? "";
      slider.setAttribute("aria-valuetext", label);
      slider.closest("label")?.querySelector("b")?.replaceChildren(label);
    });
  }
  for (const button of all(".repair-sliders button")) {
    sendOnClick(button, "adjust", () => sliders.map((slider) => `${slider.name}=${chosenValue(slider)?.value}`).join("\n"));
  }
})();
