// Starts the viewer where there is something for it, and says why it does not play yet.
(() => {
  "use strict";

  const { lockstep } = globalThis;
  const { figures } = lockstep;
  const url = new URL(document.currentScript.dataset.viewer, location.href).href;

  const phrases = new Map(
    (document.getElementById("phrases")?.content.textContent ?? "")
      .split("\n").map((line) => line.trim().split("\t")),
  );
  // A quiz is disabled until the viewer starts, and gives the reason beside its button.
  const quizNotes = [...document.querySelectorAll("[data-block=quiz] [data-do=check]")].map((button) =>
    button.parentElement.appendChild(Object.assign(document.createElement("span"), { className: "quiz-status" })));
  const say = (key, english) => {
    for (const note of quizNotes) note.textContent = phrases.get(key === "status.no-wasm" ? "course.no-wasm" : key) ?? english;
    for (const figure of figures) {
      const status = figure.querySelector("[data-part=status]");
      figure.toggleAttribute("data-failed", key !== "figure.loading");
      if (status) status.textContent = phrases.get(key) ?? english;
    }
  };

  // The page does not say it itself: without script it would not be true.
  say("figure.loading", "Loading the player…");
  document.documentElement.toggleAttribute("data-script", true); // even if an earlier script has failed

  // Shows how much is left on a stage, where a tap may be waiting. Screen readers are spared the updates.
  const showRemaining = async (response) => {
    const status = document.querySelector("#stage [data-part=status]");
    const size = Number(response.headers.get("Lockstep-Decoded-Length"));
    if (!status || !size) return;
    const reader = response.clone().body.getReader();
    const remaining = document.createElement("span");
    remaining.setAttribute("aria-hidden", "true");
    status.append(remaining);
    for (let left = size, chunk; !(chunk = await reader.read()).done;) {
      left -= chunk.value.length;
      remaining.textContent = left > 0 ? ` ${(phrases.get("figure.left") ?? "").replace("{n}", Math.ceil(100 * left / size))}` : "";
    }
  };

  const start = async () => {
    if (typeof WebAssembly !== "object") {
      say("status.no-wasm", "Playback needs WebAssembly, which this browser lacks or has turned off.");
      return;
    }
    // These options match a preload without "crossorigin", the only kind that WebKit reuses.
    const response = await fetch(url, { mode: "no-cors", credentials: "include" });
    if (!response.ok || !phrases.has("figure.loading")) {
      say("status.missing", "This page’s player is out of date. Reload the page.");
      return;
    }
    showRemaining(response).catch(() => {}); // the instantiation reports a failed download
    const go = new Go();
    let program;
    if ((response.headers.get("Content-Type") ?? "").startsWith("application/wasm")) {
      program = await WebAssembly.instantiateStreaming(response, go.importObject);
    } else { // a server or proxy that does not know the type: the content decides
      program = await WebAssembly.instantiate(await response.arrayBuffer(), go.importObject);
    }
    lockstep.root = new URL("..", url).href;
    await go.run(program.instance); // until the page goes
    throw new Error("the viewer has ended");
  };

  const failed = (err) => {
    console.error(err);
    say("status.failed", "The player stopped or failed to start. Try reloading the page. You can still read the text.");
  };
  const isLeaving = document.documentElement.hidden; // see page/40-rounds.js
  if (!isLeaving && (figures.length > 0 || document.querySelector("[data-block=predict], [data-block=quiz]"))) start().catch(failed);

  // ---- What the figures do without it -------------------------------------------

  // Escape closes what lies over the picture, or was opened by a key.
  document.addEventListener("keydown", (event) => {
    if (event.key !== "Escape") return;
    for (const open of document.querySelectorAll("figure.player details[open]")) {
      const within = open.contains(document.activeElement);
      open.open = false;
      if (within) open.querySelector("summary").focus();
    }
  });

  // A click elsewhere closes what a word explains.
  document.addEventListener("click", ({ target }) => {
    for (const open of document.querySelectorAll("details.about-clock[open]")) {
      if (!open.contains(target)) open.open = false;
    }
  });
})();
