// Measures every scene of the open lesson and returns what does not fit the window.
// The page must prefer reduced motion, so that Continue jumps to the next stop. Only Redlock's five
// steps still take time, as a series of stills.
(async () => {
  const problems = new Set();
  const frame = () => new Promise(requestAnimationFrame);

  /** @param {HTMLElement} figure */
  const measure = (figure) => {
    const report = (text) => problems.add(`${figure.lang} #${figure.id}: ${text}`);
    const box = figure.getBoundingClientRect();
    if (box.height > innerHeight || figure.scrollHeight > figure.clientHeight + 1) report(`${figure.scrollHeight} px high`);
    const details = figure.querySelector(".autoplay") ? [] : ["[data-do=details]"];
    const buttons = figure.querySelector(".marked") ? [".marked [data-do=watch]"] : ["[data-do=previous]", "[data-do=continue]", ...details];
    for (const selector of [".panel-title", ".stage > svg", figure.dataset.stops ? ".stops" : "p.now", ...buttons]) {
      const part = figure.querySelector(selector)?.getBoundingClientRect();
      if (!part?.height || part.left < 0 || part.right > Math.min(box.right, innerWidth)) report(`${selector} is missing or cut off`);
    }
    for (const el of figure.querySelectorAll(".stage :is(text, tspan), .panel-head > *, .stops span, .guide > *")) {
      if (!el.textContent.trim() || !el.checkVisibility()) continue;
      const { c, d } = el.getScreenCTM?.() ?? { c: 0, d: 1 };
      const size = parseFloat(getComputedStyle(el).fontSize) * Math.hypot(c, d);
      if (size < 11.99) report(`text of class "${el.getAttribute("class")}" is ${size.toFixed(1)} px`);
    }
  };

  const translations = await Promise.all(["ms", "zh"].map(async (lang) => {
    const response = await fetch(location.pathname.replace("/en/", `/${lang}/`));
    return new DOMParser().parseFromString(await response.text(), "text/html");
  }));
  for (const fold of document.querySelectorAll("details.deeper")) fold.open = true;
  for (let i = 0; i < 3; i++) await frame(); // the viewer adapts to the new widths

  const figures = [...document.querySelectorAll("figure.player")];
  if (figures.length === 0) problems.add("no scenes");
  await Promise.all(figures.map(async (figure) => {
    const counter = figure.querySelector(".guide-step");
    if (!counter) {
      problems.add(`#${figure.id}: no stops`);
      return;
    }
    if (figure.dataset.open && "lastStop" in figure.dataset) { // Replay leaves the chart on which it opens
      figure.querySelector("[data-do=continue]").click();
      while (!counter.textContent.startsWith("1/")) await frame();
    }
    const unseen = new Set(figure.querySelectorAll(".stops [data-at]"));
    do {
      if (!figure.dataset.asking) measure(figure);
      unseen.delete(figure.querySelector(".stops .shown"));
      const step = counter.textContent;
      const mark = figure.querySelector(".marked [data-do=watch]");
      (mark ?? figure.querySelector("[data-do=continue]")).click();
      if (mark && new Set(step.split("/")).size === 1) { // the last step stays, and gains its control
        await frame();
        continue;
      }
      while (counter.textContent === step) {
        await frame();
        const asked = figure.querySelector(".asked");
        if (!asked) continue;
        if (figure.scrollHeight > innerHeight) problems.add(`#${asked.id}: ${figure.scrollHeight} px high with its scene`);
        asked.querySelector("input").click();
        while (asked.matches(".asked")) await frame();
      }
      while (figure.dataset.mode === "playing") await frame(); // Continue would finish this step, and not start the next
    } while (!counter.textContent.startsWith("1/"));
    for (const stop of unseen) problems.add(`#${figure.id}: Continue skips "${stop.textContent}"`);
    for (const { id } of figure.querySelectorAll(".predict[data-pending]")) problems.add(`#${id} is never marked`);

    // A scene is equally high at all stops, so a translation's first frame is enough. It borrows
    // the animated picture that the viewer has fitted to the window.
    for (const page of translations) {
      const translated = page.getElementById(figure.id);
      translated.querySelector(".guide-step").textContent = counter.textContent;
      translated.querySelector(".scene-motion, [data-open] .stage > svg")?.replaceWith(figure.querySelector(".stage > svg").cloneNode(true));
      figure.replaceWith(translated);
      measure(translated);
      translated.replaceWith(figure);
    }
  }));

  for (let i = 1; i < figures.length; i++) {
    if (figures[i].getBoundingClientRect().top < figures[i - 1].getBoundingClientRect().bottom) problems.add(`#${figures[i].id} is beside another scene`);
  }
  return [...problems];
})();
