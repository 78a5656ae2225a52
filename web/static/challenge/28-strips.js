// Loads strips.js once there is a story, so that it does not delay the first move.
(() => {
  "use strict";

  const stage = document.getElementById("stage");
  const src = stage?.querySelector("[data-strips-script]")?.getAttribute("data-strips-script");
  if (!stage || !src) return;
  const story = new MutationObserver(() => {
    story.disconnect();
    document.head.append(Object.assign(document.createElement("script"), { src }));
  });
  story.observe(stage, { attributeFilter: ["data-story"] });
})();
