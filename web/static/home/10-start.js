// Shows the learner's progress on the home page: the main button, the short path and the outline.
(() => {
  "use strict";

  const button = document.getElementById("start");
  if (!(button instanceof HTMLAnchorElement)) return;

  /** @param {ParentNode} parent */
  const lessonsIn = (parent) => [...parent.querySelectorAll(/** @type {"a"} */ ("a[data-slug]"))];
  const lessons = lessonsIn(document);
  /** @param {HTMLAnchorElement} link */
  const isDone = (link) => lockstepProgress.local.get(`lockstep.lesson.${link.dataset.slug}.done`) !== null;

  /**
   * Points a button at the lesson to continue among links, and returns that lesson's link.
   * @param {HTMLAnchorElement} button
   * @param {HTMLAnchorElement[]} links
   */
  const point = (button, links) => {
    const next = lockstepProgress.resume(links);
    const { start, complete, after } = button.dataset;
    button.href = next?.href ?? after ?? "";
    button.textContent = (!next ? complete : next.started ? next.link.dataset.resume : start) ?? "";
    return next?.link;
  };

  const updatePath = () => {
    const steps = [...document.querySelectorAll(/** @type {"a"} */ ("a[data-step]"))];
    const pathButton = document.getElementById("path-start");
    if (!(pathButton instanceof HTMLAnchorElement)) return;
    const links = steps.flatMap((step) => lessons.filter((link) => link.dataset.slug === step.dataset.step));
    const next = point(pathButton, links);
    steps.forEach((step, i) => {
      step.toggleAttribute("data-passed", isDone(links[i])); // a[data-done] lists each completed lesson once
      step.ariaCurrent = links[i] === next ? "step" : null;
    });
  };

  const update = () => {
    const next = point(button, lessons);
    for (const link of lessons) link.ariaCurrent = link === next ? "step" : null;
    for (const group of document.querySelectorAll("[data-counts]")) {
      const done = lessonsIn(group).map(isDone);
      const label = group.querySelector(/** @type {"span"} */ ("[data-count]"));
      if (label) label.textContent = label.dataset.count?.replace("#", String(done.filter(Boolean).length)) ?? "";
      group.querySelectorAll(":scope > header .pips > *").forEach((pip, i) => pip.toggleAttribute("data-done", done[i]));
    }
    updatePath();
  };
  update();
  for (const type of ["pageshow", "storage", "lockstep-kept"]) addEventListener(type, update);
})();
