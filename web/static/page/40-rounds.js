// The way into the rounds. This script runs before the first paint, so that a visit to the
// playground's bare address can go there without showing the shop first.
//
//   data-resumes   on a link lists challenges; it leads to the first unsolved one
//   data-solves    lists challenges; the element gets data-solved once all are solved
(() => {
  "use strict";

  const freePlayKey = "lockstep.free-play";

  /** @param {string} key */
  const isSet = (key) => {
    try {
      return localStorage.getItem(key) !== null;
    } catch { // storage is disabled
      return false;
    }
  };
  /** @param {string | null} names SLUG/ID of each challenge, separated by spaces */
  const firstUnsolved = (names) => names?.split(" ").find((name) => !isSet(`lockstep.lesson.${name.replace("/", ".challenge.")}`));

  const front = document.querySelector("meta[name=lockstep-rounds]");
  if (front && location.search === "?free") {
    try {
      localStorage.setItem(freePlayKey, "yes");
    } catch { // the address still opens free play
    }
  } else if (front && !location.search && !location.hash && window === top && !isSet(freePlayKey)) {
    const next = firstUnsolved(front.getAttribute("content"));
    if (next) {
      document.documentElement.hidden = true;
      location.replace(`lesson/${next}`);
    }
  }

  const showProgress = () => {
    for (const element of document.querySelectorAll("[data-solves]")) {
      element.toggleAttribute("data-solved", !firstUnsolved(element.getAttribute("data-solves")));
    }
    for (const link of document.querySelectorAll(/** @type {"a"} */ ("a[data-resumes]"))) {
      const names = link.dataset.resumes ?? "";
      link.href = new URL(`../${firstUnsolved(names) ?? names.split(" ")[0]}`, link.href).href;
    }
  };
  for (const type of ["DOMContentLoaded", "pageshow", "storage", "lockstep-kept", "lockstep-solved"]) addEventListener(type, showProgress);
})();
