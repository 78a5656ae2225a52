// What lessons, their list and the glossary do without the viewer: they show what is done and
// where to go on, keep the place in another language, walk through decisions, and show and copy
// code in the language of the reader's choice. What the browser keeps has the names that
// wasm/course gives it.
(() => {
  "use strict";

  const storing = (f) => {
    try {
      return f(localStorage);
    } catch { // the browser keeps nothing
      return null;
    }
  };
  const load = (name) => storing((storage) => storage.getItem(name));
  const save = (name, text) => {
    const done = storing((storage) => {
      storage.setItem(name, text);
      return true;
    });
    if (!done) dispatchEvent(new Event("lockstep-unkept"));
  };
  const main = document.querySelector("main");
  const lesson = main.dataset.lesson;

  const phrases = new Map(
    (document.getElementById("phrases")?.content.textContent ?? "")
      .split("\n").map((line) => line.trim().split("\t")),
  );
  const say = (key, values = {}) => (phrases.get(key) ?? "").replace(/\{(\w+)\}/g, (all, name) => values[name] ?? all);

  const make = (name, properties, ...children) => {
    const el = Object.assign(document.createElement(name), properties);
    el.append(...children);
    return el;
  };

  // ---- Another look --------------------------------------------------------------

  // A lesson that was done is worth another look after a day, a week and three weeks: what is
  // seen again at intervals stays longer than what is crammed. What is kept is the day on
  // which it was done, and how many of the looks are over.
  const intervals = [1, 7, 21];
  const today = Math.floor(Date.now() / 86_400_000);
  const looksAt = (of) => {
    if (load(`${of}.done`) === null) return null;
    const kept = load(`${of}.review`);
    if (kept === null) storing((storage) => storage.setItem(`${of}.review`, `${today}.0`));
    return (kept ?? `${today}.0`).split(".").map(Number);
  };
  const hasAnswers = (of) => storing((storage) => Object.keys(storage).some((key) => key.startsWith(`${of}.answer.`)));
  const isDue = (of, hasQuestions) => {
    if (hasQuestions && !hasAnswers(of)) return false; // they were all skipped
    const [day, looks] = looksAt(of) ?? [0, intervals.length];
    return today >= day + intervals[looks]; // never after the last
  };
  const own = lesson && `lockstep.lesson.${lesson}`;
  if (own && isDue(own, main.querySelector(":is([data-block=quiz], [data-block=predict]):not(.deeper *, [data-optional])"))) { // whoever missed one is not asked for two
    const [day] = looksAt(own);
    save(`${own}.review`, `${day}.${intervals.filter((days) => today >= day + days).length}`);
  }

  // ---- Folds -------------------------------------------------------------------

  // Not every browser opens a fold when a link points into it. After a reload or Back, the browser
  // restores the scroll position instead of going to the target, and nothing matches :target.
  const revealTarget = () => {
    const folded = [...document.querySelectorAll(".deeper:not([open]) [id]")];
    const target = folded.find(({ id }) => location.hash === `#${encodeURI(id)}`);
    target?.closest(".deeper").setAttribute("open", "");
    if (target?.matches(":target")) target.scrollIntoView();
  };

  // The tab keeps a lesson's open folds, by their positions, which its translations share.
  const folds = [...document.querySelectorAll(".deeper")];
  const foldsKey = `lockstep.folds.${lesson}`;
  const wereOpen = storing(() => sessionStorage.getItem(foldsKey))?.split(" ") ?? [];
  const keepFolds = () => {
    const open = folds.flatMap((fold, i) => (fold.open ? [i] : []));
    storing(() => sessionStorage.setItem(foldsKey, open.join(" ")));
  };
  folds.forEach((fold, i) => {
    if (wereOpen.includes(String(i))) fold.open = true;
    fold.addEventListener("toggle", keepFolds);
  });

  revealTarget();
  addEventListener("hashchange", revealTarget);

  // A printed lesson includes its folds.
  addEventListener("beforeprint", () => {
    for (const fold of document.querySelectorAll(".deeper:not([open])")) {
      fold.setAttribute("open", "");
      addEventListener("afterprint", () => fold.removeAttribute("open"), { once: true });
    }
  });

  // ---- Progress ----------------------------------------------------------------

  const progress = () => {
    const last = load("lockstep.course");
    for (const link of document.querySelectorAll("a[data-slug]")) {
      const of = `lockstep.lesson.${link.dataset.slug}`;
      const done = load(`${of}.done`) !== null;
      link.toggleAttribute("data-done", done);
      for (const word of link.querySelectorAll("[data-part=done]")) word.hidden = !done;
      for (const word of link.querySelectorAll("[data-part=review]")) word.hidden = !isDue(of, "questions" in word.dataset);
    }
    for (const way of document.querySelectorAll("[data-continue]")) {
      way.hidden = way.dataset.continue !== last;
      const place = load(`lockstep.lesson.${last}.place`);
      if (!way.hidden && place) way.querySelector("a").hash = place;
    }
  };
  progress();
  addEventListener("lockstep-kept", progress);
  addEventListener("storage", progress);
  addEventListener("pageshow", progress);

  // A reader is told once that the browser keeps nothing, or has no room.
  addEventListener("lockstep-unkept", () => {
    const notice = make("p", { className: "notice", role: "status" });
    main.before(notice);
    notice.textContent = say("course.unkept");
  }, { once: true });

  // ---- Challenges that were met --------------------------------------------------

  const showSolved = () => {
    for (const block of document.querySelectorAll("[data-block=challenge], [data-block=exercise]")) {
      if (block.dataset.result || load(`lockstep.lesson.${lesson}.challenge.${block.id}`) === null) continue;
      block.dataset.result = "right";
      block.querySelector(".do .btn-main").classList.replace("btn-main", "btn-line");
      const sign = make("span", { className: "sign", ariaHidden: "true" }, "✓");
      block.querySelector("[data-part=reply]").replaceChildren(make("p", {}, make("b", {}, sign, " ", say(block.dataset.block === "exercise" ? "course.exercise.done" : "course.challenge.done"))));
    }
  };
  showSolved();
  addEventListener("storage", ({ key }) => key?.includes(".challenge.") && showSolved());
  addEventListener("pageshow", showSolved);

  // ---- The reader's place ----------------------------------------------------------

  // The links to other languages and to the home page are in the header, and scrolling up to
  // them is not reading. The place is therefore the section that the reader last scrolled down
  // into, clicked in or rested in. In a glossary it is the term that the address names.
  const rest = 10_000; // ms without scrolling
  const sections = () => [...document.querySelectorAll("main.lesson h2[id]:not(.deeper:not([open]) *)")];
  const sectionInView = () => sections().findLast((heading) => heading.getBoundingClientRect().top < innerHeight / 3);
  // An address that names a part of a section, such as one question, is more exact than its heading.
  // So is a fold that the reader has opened.
  const sectionOf = (part) => sections().findLast((heading) => !(part.compareDocumentPosition(heading) & Node.DOCUMENT_POSITION_FOLLOWING));
  const startOf = (fold) => fold.open && fold.querySelector("[id]");
  const linkedPartOf = (section) => {
    const parts = [document.querySelector("main.lesson :target"), ...folds.map(startOf)];
    return parts.find((part) => part && sectionOf(part) === section);
  };
  let place, lastSeen, resting;
  const keep = (heading) => {
    place = heading ?? place;
    const anchor = linkedPartOf(place) ?? place;
    for (const link of document.querySelectorAll(".langs a")) link.hash = anchor?.id ?? location.hash;
  };
  const keepSectionInView = () => keep(sectionInView());
  const followScroll = () => {
    const seen = sectionInView();
    const movedOn = !lastSeen || seen?.compareDocumentPosition(lastSeen) & Node.DOCUMENT_POSITION_PRECEDING;
    if (movedOn) keep(seen);
    lastSeen = seen;
  };
  for (const act of ["click", "input"]) main.addEventListener(act, keepSectionInView);
  for (const fold of folds) {
    const keepFold = () => keep(sectionOf(startOf(fold) || fold));
    fold.querySelector("summary").addEventListener("click", () => setTimeout(keepFold)); // it opens after the click
  }
  addEventListener("hashchange", keepSectionInView);
  document.addEventListener("scroll", () => {
    followScroll();
    clearTimeout(resting);
    resting = setTimeout(keepSectionInView, rest);
  }, { passive: true });
  keep();

  // The viewer saves this heading when the reader leaves, which can be before a scroll's event.
  globalThis.lockstepPlace = () => {
    followScroll();
    return place;
  };

  // ---- Decisions: one question at a time -------------------------------------------

  for (const block of document.querySelectorAll("[data-block=decision]")) {
    const name = `lockstep.lesson.${lesson}.way.${block.id}`;
    const nodes = new Map([...block.querySelectorAll("[data-node]")].map((node) => [node.dataset.node, node]));
    const list = make("ol", { className: "way", ariaLabel: say("course.way") });
    block.querySelector("[data-node]").before(list);
    const begins = block.id.length + 2; // a way's #, the id and a hyphen
    const to = (from, node) => [...nodes.get(from).querySelectorAll(".ways a")].find((a) => a.hash.slice(begins) === node);
    let way = [block.dataset.start];

    const show = () => {
      const last = way.at(-1);
      for (const [name, node] of nodes) node.hidden = name !== last;
      list.hidden = way.length === 1;
      list.replaceChildren(...way.slice(0, -1).map((node, i) => {
        const ask = nodes.get(node).querySelector("h3").textContent;
        const back = make("button", { type: "button", className: "btn btn-line", ariaLabel: say("course.back", { ask }) }, ask);
        back.addEventListener("click", () => go(way.slice(0, i + 1)));
        return make("li", {}, back, " ", make("b", {}, to(node, way[i + 1]).textContent));
      }));
    };
    const go = (on) => {
      way = on;
      save(name, way.join(" "));
      show();
      const node = nodes.get(way.at(-1));
      node.tabIndex = -1;
      node.focus();
    };
    block.addEventListener("click", (event) => {
      const link = event.target.closest(".ways a");
      if (!link) return;
      event.preventDefault();
      go([...way, link.hash.slice(begins)]);
    });
    // As far as the way that was kept leads today.
    for (const node of (load(name) ?? "").split(" ").slice(1)) {
      if (!to(way.at(-1), node)) break;
      way.push(node);
    }
    show();
  }

  // ---- Code, in one language for the whole course -----------------------------------

  const samples = document.querySelectorAll("[data-block=code]");
  const showCode = (lang) => {
    for (const block of samples) {
      // A block that lacks the language shows its first one.
      const codes = [...block.querySelectorAll(".code")];
      const shown = codes.find((code) => code.dataset.lang === lang) ?? codes[0];
      for (const code of codes) code.hidden = code !== shown;
      for (const button of block.querySelectorAll("[data-do=show]")) button.ariaPressed = String(button.dataset.arg === shown.dataset.lang);
      for (const advice of block.querySelectorAll("[data-advice]")) advice.hidden = advice.dataset.advice !== lang;
      block.querySelector("[data-part=status]").textContent = "";
    }
  };

  // The old command comes first: over plain HTTP there is no other. Where neither copies, the
  // code stays selected.
  const copy = async (pre) => {
    getSelection().selectAllChildren(pre);
    if (document.execCommand("copy")) return true;
    try {
      await navigator.clipboard.writeText(pre.textContent);
      return true;
    } catch { // there is none, or it may not be written to
      return false;
    }
  };

  for (const block of samples) {
    for (const button of block.querySelectorAll("button")) button.disabled = false;
    block.addEventListener("click", async ({ target }) => {
      const button = target.closest("[data-do]");
      if (button?.dataset.do === "show") {
        save("lockstep.code", button.dataset.arg);
        showCode(button.dataset.arg);
      } else if (button) {
        const code = block.querySelector(".code:not([hidden])");
        const closed = code.querySelector(".complete:not([open])");
        if (closed) closed.open = true; // hidden text cannot be selected
        const copied = await copy(code.querySelector(".complete pre") ?? code.querySelector("pre"));
        if (closed && copied) closed.open = false;
        block.querySelector("[data-part=status]").textContent = say(copied ? "course.copied" : "course.select");
      }
    });
  }
  showCode(load("lockstep.code"));
  addEventListener("storage", ({ key, newValue }) => key === "lockstep.code" && newValue && showCode(newValue));
})();
