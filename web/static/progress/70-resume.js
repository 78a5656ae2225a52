// Learners continue in the lesson that they left part-way, or else in the first unfinished one.
lockstepProgress.resume = (lessons) => {
  "use strict";

  const { get } = lockstepProgress.local;
  /** @type {(link: HTMLAnchorElement, name: string) => string | null} */
  const saved = (link, name) => get(`lockstep.lesson.${link.dataset.slug}.${name}`);

  const unfinished = lessons.filter((lesson) => saved(lesson, "done") === null);
  const last = unfinished.find(({ dataset }) => dataset.slug === get("lockstep.course"));
  const link = last && saved(last, "place") ? last : unfinished[0];
  if (!link) return undefined;
  const url = new URL(link.href);
  url.hash = saved(link, "place") ?? "";
  return { link, href: url.href, started: unfinished.length < lessons.length || link === last };
};
