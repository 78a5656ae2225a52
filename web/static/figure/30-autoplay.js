// Presses Continue for the reader: throughout the overview's figures, which have a Pause button,
// and in any lesson from an answered prediction to the stop that marks it. A figure has data-auto
// for as long as it plays by itself, or will once it is in view.
(() => {
  "use strict";

  /** The share of a figure that must be in view for it to start, and to go on. */
  const [startShare, keepShare] = [0.8, 0.5];
  const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

  /**
   * Returns the milliseconds that a caption needs, at the rate of beats.ReadingTime.
   * @param {string} text
   */
  const readingTime = (text) => {
    const words = text.match(/\p{Script=Han}{1,2}|[^\s\p{Script=Han}]+/gu) ?? [];
    return Math.max(1200, 300 + 300 * words.length);
  };

  class Autoplay {
    share = 0;
    timer = 0;
    held = false;
    /** Whether the click that is being dispatched is this object's own. */
    clicking = false;

    /** @param {HTMLElement} figure */
    constructor(figure) {
      this.figure = figure;
      this.button = this.part(".autoplay");
      this.button?.addEventListener("click", () => this.toggle());
      for (const type of ["click", "input"]) {
        figure.addEventListener(type, ({ target }) => {
          if (!this.clicking && target instanceof Element && target.closest("button:not(.autoplay), input")) this.enable(false);
        }, true);
      }
      figure.addEventListener("lockstep-answered", () => this.enable(true));
      const changes = new MutationObserver(direct);
      changes.observe(figure, { attributeFilter: ["data-mode", "data-asking", "data-variant", "data-auto"] });
      for (const part of figure.querySelectorAll(".guide-step, .control-switch")) {
        changes.observe(part, { attributes: true, childList: true, characterData: true, subtree: true });
      }
      new IntersectionObserver((entries) => {
        const { intersectionRect, boundingClientRect } = entries[entries.length - 1];
        this.share = intersectionRect.height / Math.min(boundingClientRect.height, innerHeight) || 0;
        direct();
      }, { threshold: Array.from({ length: 21 }, (_, i) => i / 20) }).observe(figure);
      this.enable(this.button !== null);
    }

    /**
     * @param {string} selector
     * @returns {HTMLElement | null}
     */
    part(selector) {
      return this.figure.querySelector(selector);
    }

    /** @param {string} action */
    send(action) {
      lockstepViewer.send("do", this.figure, action, "");
    }

    get enabled() {
      return "auto" in this.figure.dataset;
    }

    get loaded() {
      return (this.figure.dataset.mode ?? "loading") !== "loading";
    }

    get underway() {
      return this.figure.matches("[data-mode=playing], [data-mode=waiting]");
    }

    get atLastStop() {
      return new Set(this.part(".guide-step")?.textContent?.split("/")).size === 1;
    }

    /** The switch that gives the figure a second run. */
    get cure() {
      return this.button && this.part(".scene-control:not([hidden]) .control-switch");
    }

    get finished() {
      if (!this.loaded || this.underway) return false;
      return Boolean(this.part(".marked") || this.figure.dataset.variant) || (this.atLastStop && !this.cure);
    }

    /** @param {boolean} on */
    enable(on) {
      on &&= !reducedMotion.matches;
      this.cancelRest();
      this.figure.toggleAttribute("data-auto", on);
      this.button?.replaceChildren(this.button.dataset[on ? "pause" : "play"] ?? "");
      this.muteCaptions(false);
    }

    /**
     * Keeps captions that nobody asked for from interrupting a screen reader.
     * @param {boolean} muted
     */
    muteCaptions(muted) {
      for (const region of this.figure.querySelectorAll("[data-part=said], .control-said")) region.setAttribute("aria-live", muted ? "off" : "polite");
    }

    toggle() {
      if (this.enabled) {
        this.suspend();
        this.enable(false);
        return;
      }
      if (this.finished) this.send("start-over");
      requestAnimationFrame(() => { // the viewer has drawn by now
        this.enable(true);
        current = this;
      });
    }

    cancelRest() {
      clearTimeout(this.timer);
      this.timer = 0;
    }

    suspend() {
      this.cancelRest();
      if (this.figure.dataset.mode !== "playing") return;
      this.held = true;
      this.send("hold");
    }

    proceed() {
      this.muteCaptions(this.button !== null);
      if (this.held) this.send("resume");
      this.held = false;
      if (this.underway) this.cancelRest();
      else this.timer ||= window.setTimeout(() => this.advance(), readingTime(this.part(".stops > .shown > :last-child")?.textContent ?? ""));
    }

    advance() {
      this.timer = 0;
      if (this.finished) return this.enable(false);
      if (!this.atLastStop) return this.send("continue");
      this.clicking = true;
      if (this.cure?.ariaChecked === "false") this.cure.click();
      this.clicking = false;
    }
  }

  /** @type {Autoplay | undefined} */
  let current;
  const all = [...document.querySelectorAll(/** @type {"figure"} */ ("figure.guided"))].map((figure) => new Autoplay(figure));

  /** Lets one figure play, and suspends the others. */
  function direct() {
    for (const a of all) {
      if (a.enabled && a.finished) a.enable(false);
    }
    const ready = all.filter((a) => a.enabled && a.loaded && !a.figure.dataset.asking && !document.hidden);
    current = ready.find((a) => a === current && a.share >= keepShare) ?? ready.find((a) => a.share >= startShare);
    for (const a of all) {
      if (a === current) a.proceed();
      else if (a.enabled) a.suspend();
    }
  }

  // The playback keys and the Ask panel operate a figure from outside it.
  const yieldToReader = () => all.filter((a) => a.share > 0).forEach((a) => a.enable(false));
  addEventListener("keydown", (event) => event.defaultPrevented && yieldToReader());
  document.querySelector(".ask-panel")?.addEventListener("focusin", yieldToReader);
  document.addEventListener("visibilitychange", direct);
  reducedMotion.addEventListener("change", () => all.forEach((a) => a.enable(false)));
})();
