// A challenge's own page: it reports graded attempts and, with ?inline, fits into a frame.
(() => {
  "use strict";

  const stage = document.getElementById("stage");
  const card = document.querySelector("[data-part=attempt]");
  if (!stage || !card) return;
  const frame = frameElement; // null unless the parent has the same origin

  let reported = "";
  new MutationObserver(() => {
    const run = card.getAttribute("data-graded");
    if (!run || run === reported) return;
    reported = run;
    const detail = { challenge: stage.dataset.challenge, run, met: card.hasAttribute("data-met") };
    for (const target of frame ? [window, parent] : [window]) target.dispatchEvent(new CustomEvent("lockstep-attempt", { detail }));
  }).observe(card, { attributeFilter: ["data-graded"] });

  // A lesson must not take a presenter out of the room.
  if (document.body.dataset.room) for (const link of stage.querySelectorAll("a")) link.target = "_blank";

  if (!new URLSearchParams(location.search).has("inline")) return;
  document.documentElement.classList.add("inline");

  // A frame shares its parent's history, which branches must not fill up.
  const { lockstep } = globalThis;
  const setAddress = lockstep.address;
  lockstep.address = (/** @type {string} */ to) => setAddress(to, false);

  // A link in the lesson's text must not open a page inside the frame.
  for (const link of document.querySelectorAll(/** @type {"a"} */ (".goal a, .challenge-text a"))) link.target = "_top";

  for (const link of document.querySelectorAll(/** @type {"a"} */ (".moves a.btn"))) {
    if (!frame?.closest("[data-block=challenge]")) link.remove();
    link.addEventListener("click", (event) => {
      event.preventDefault();
      frame?.dispatchEvent(new CustomEvent("lockstep-close", { detail: link.dataset.next }));
    });
  }
})();
