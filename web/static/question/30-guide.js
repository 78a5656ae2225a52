// Keeps guided scenes in view, and reports their width so the viewer can choose a layout.
(() => {
  "use strict";

  // Showing or hiding the details moves and resizes a scene.
  for (const figure of document.querySelectorAll(".guided")) {
    const reveal = () => requestAnimationFrame(() => figure.scrollIntoView());
    new MutationObserver(reveal).observe(figure, { attributeFilter: ["class"] });

    // The keyboard can reach Continue while the picture is above the window.
    let mode = "";
    new MutationObserver(() => {
      const before = mode;
      mode = figure.getAttribute("data-mode") ?? "";
      if (figure.hasAttribute("data-auto")) return;
      if (mode === "playing" && before !== mode && figure.contains(document.activeElement)) figure.scrollIntoView({ block: "nearest" });
    }).observe(figure, { attributeFilter: ["data-mode"] });
  }

  lockstepViewer.onStart(() => {
    const observer = new ResizeObserver((entries) => {
      for (const { target } of entries) lockstepViewer.send("width", target, target.clientWidth);
    });
    for (const stage of document.querySelectorAll(".frame-picture > .stage")) observer.observe(stage);
  });
})();
