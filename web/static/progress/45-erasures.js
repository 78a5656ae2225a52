// Repeats this tab's erasures for ten minutes, because a Redis failover can undo one that was
// acknowledged. They are kept in sessionStorage, which "Delete my data" leaves alone.
(() => {
  "use strict";

  const storageKey = "lockstep-erasures";
  const keepFor = 10 * 60_000;
  const interval = 15_000;
  const maxErasures = 20;

  /** @returns {(Erasure & {until: number})[]} */
  function load() {
    try {
      return [...JSON.parse(sessionStorage.getItem(storageKey) ?? "[]")];
    } catch { // storage is blocked
      return [];
    }
  }

  let pending = load();

  function save() {
    try {
      if (pending.length > 0) sessionStorage.setItem(storageKey, JSON.stringify(pending));
      else sessionStorage.removeItem(storageKey);
    } catch { // they last until the page reloads
    }
  }

  function repeat() {
    if (pending.length === 0) return;
    // An erasure that has expired is sent one last time: the tab may have been asleep.
    for (const { url, headers, body } of pending) fetch(url, { method: "POST", headers, body }).catch(() => undefined);
    pending = pending.filter(({ until }) => Date.now() < until);
    save();
  }

  lockstepProgress.repeatErasure = (erasure) => {
    pending = [...pending, { ...erasure, until: Date.now() + keepFor }].slice(-maxErasures);
    save();
  };

  if (frameElement) return; // the framing page shares the storage
  setInterval(repeat, interval);
  repeat();
})();
