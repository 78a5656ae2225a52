// What the stage does to its page, and its page to it: the address, the clipboard, and the room
// around it.
import { currentFragment, writeAddress } from "./address.js";
import { hasOnlyAutoplayed } from "./autoplay.js";

(() => {
  "use strict";

  const lockstep = (globalThis.lockstep ??= {});
  Object.assign(lockstep, {
    address: writeAddress,
    // Copies what a field holds, and tells whether that was done. The clipboard's own interface
    // would tell later, and plain HTTP lacks it: the old command knows at once.
    copy: (field) => {
      field.focus();
      field.select();
      return document.execCommand("copy");
    },
  });

  (lockstep.listeners ??= []).push((tell) => {
    addEventListener("popstate", () => tell("address"));
  });

  // A room that is opened here begins with what is shown; but where nobody has moved yet, at
  // the beginning: the page shows first what the run comes to, which a class is to see happen.
  document.addEventListener("submit", ({ target }) => {
    const field = target.querySelector("[data-fragment]");
    if (!field) return;
    const { run, start } = document.getElementById("stage").dataset;
    const fragment = currentFragment();
    const says = new URLSearchParams(fragment);
    const untouched = !says.has("a") && String(says.getAll("r")) === run && (says.get("t") === start || hasOnlyAutoplayed());
    field.value = untouched ? "" : fragment;
    if (document.getElementById("program") && !field.value.includes("=")) field.value = `r=${run}&t=0`; // the program is in the run
  });
})();
