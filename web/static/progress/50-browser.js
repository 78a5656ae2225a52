// Runs sync in a page: the HTTP transport, the schedule and the warning when sync has stopped.
(() => {
  "use strict";

  const { sync } = lockstepProgress;
  const config = /** @type {Record<string, string>} */ (document.currentScript?.dataset);
  const checkInterval = 2000;
  const pollInterval = 15_000;
  const timeout = 30_000;
  const maxKeepaliveBytes = 60_000; // browsers reject keepalive requests over 64 KiB

  lockstepProgress.host = {
    async post(action, request, token) {
      const body = new Blob([JSON.stringify(request)], { type: "application/json" });
      const url = new URL(config.api + action, document.baseURI).href;
      /** @type {Record<string, string>} Authorization is left to any proxy that puts a password in front of the site. */
      const headers = token ? { "Lockstep-Sync-Token": token } : {};
      const response = await fetch(url, {
        method: "POST",
        headers,
        body,
        keepalive: document.hidden && body.size < maxKeepaliveBytes,
        signal: AbortSignal.timeout(timeout),
      }).catch(() => undefined);
      const reply = await response?.json().catch(() => undefined);
      if (reply?.repeat) lockstepProgress.repeatErasure({ url, headers, body: JSON.stringify(request) });
      if (response?.ok && reply) return reply;
      throw new Error(response?.status === 413 ? "too-large" : reply?.error ?? "offline");
    },
    // Pages already follow other tabs through storage events, so remote changes use them too.
    notify(keys) {
      queueMicrotask(() => {
        for (const key of keys) dispatchEvent(new StorageEvent("storage", { key, newValue: lockstepProgress.local.get(key) }));
      });
    },
  };

  let running = 0;
  let lastRun = 0;
  async function run() {
    running++;
    await sync.run();
    running--;
    lastRun = performance.now();
  }

  setInterval(() => {
    if (running || document.hidden || !sync.isOn()) return;
    if (performance.now() - lastRun >= pollInterval || sync.isDirty()) run();
  }, checkInterval);
  for (const type of ["online", "focus", "visibilitychange"]) addEventListener(type, run);
  run();

  const warning = Object.assign(document.createElement("p"), { className: "notice", id: "sync-warning", role: "status" });
  warning.append(Object.assign(document.createElement("a"), { href: config.page, textContent: config.stopped }));
  function showWarning() {
    const stopped = ["deleted", "lost", "too-large", "storage", "damaged"].includes(sync.settings().problem ?? "");
    if (!stopped) warning.remove();
    else if (!warning.isConnected) document.querySelector("main.lesson, main.home, #program-problem")?.before(warning);
  }
  showWarning();
  addEventListener("storage", showWarning);

  // An open lesson holds its answers in memory. Only "Delete my data" removes this key.
  addEventListener("storage", ({ key, newValue }) => {
    if (key === "lockstep.course" && newValue === null && document.querySelector("main.lesson")) location.reload();
  });
})();
