// Shows the learner's progress on the home page: the main button and the outline.
(() => {
  "use strict";

  const button = document.getElementById("start");
  if (!(button instanceof HTMLAnchorElement)) return;

  /** @param {ParentNode} parent */
  const lessonsIn = (parent) => [...parent.querySelectorAll(/** @type {"a"} */ ("a[data-slug]"))];
  const lessons = lessonsIn(document);
  /** @param {string | undefined} slug */
  const isDone = (slug) => lockstepProgress.local.get(`lockstep.lesson.${slug}.done`) !== null;

  const overview = document.querySelector(/** @type {"a"} */ ("a[data-overview]"));

  /** Points the button at the overview or the lesson to continue, and returns that lesson's link. */
  const pointButton = () => {
    const next = lockstepProgress.resume(lessons);
    const { start, complete, after } = button.dataset;
    const isNewcomer = next && !next.started && !isDone(overview?.dataset.overview);
    button.href = (isNewcomer ? overview?.href : undefined) ?? next?.href ?? after ?? "";
    button.textContent = (isNewcomer ? start : next ? next.link.dataset.resume : complete) ?? "";
    return next?.link;
  };

  const update = () => {
    const next = pointButton();
    for (const link of lessons) link.ariaCurrent = link === next ? "step" : null;
    for (const group of document.querySelectorAll("[data-counts]")) {
      const done = lessonsIn(group).map((link) => isDone(link.dataset.slug));
      const label = group.querySelector(/** @type {"span"} */ ("[data-count]"));
      if (label) label.textContent = label.dataset.count?.replace("#", String(done.filter(Boolean).length)) ?? "";
      group.querySelectorAll(":scope > header .pips > *").forEach((pip, i) => pip.toggleAttribute("data-done", done[i]));
    }
  };
  update();
  for (const type of ["pageshow", "storage", "lockstep-kept"]) addEventListener(type, update);
})();
