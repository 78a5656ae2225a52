// Switches a figure between its animated picture and its lanes. The viewer reads data-lanes:
// "played" ends the lanes at the playhead, and "whole" shows the whole run that a slider or a failed
// check has chosen. Other scripts may set it too. While the viewer offers a story in data-story, the
// lanes are that story.
for (const figure of document.querySelectorAll("figure.player")) {
  const button = figure.querySelector(".show-lanes");
  if (!(figure instanceof HTMLElement) || !button) continue;

  /** @param {"" | "played" | "whole"} lanes */
  const show = (lanes) => {
    if ((figure.dataset.lanes ?? "") === lanes) return;
    if (lanes) figure.dataset.lanes = lanes;
    else delete figure.dataset.lanes;
  };
  new MutationObserver(() => {
    button.ariaPressed = String("lanes" in figure.dataset);
    if (figure.matches(".stage")) lockstepViewer.send("resized", figure); // either message redraws it
    else lockstepViewer.send("width", figure, figure.querySelector(".stage")?.clientWidth ?? 0);
  }).observe(figure, { attributeFilter: ["data-lanes"] });

  button.addEventListener("click", () => {
    if (figure.dataset.lanes) show("");
    else show("decided" in figure.dataset ? "whole" : "played");
    figure.querySelector(".hosts")?.scrollIntoView({ block: "nearest" }); // on a phone, the button is far below the picture
  });
  figure.querySelector(".scene-control input")?.addEventListener("input", () => show("whole"), true);
  new MutationObserver((changes) => {
    if (figure.dataset.mode !== "loading") button.removeAttribute("disabled");
    const wentBack = !figure.dataset.variant && changes.some((change) => change.attributeName === "data-variant");
    if (figure.dataset.lanes === "whole" && (wentBack || figure.dataset.mode === "playing")) show("");
  }).observe(figure, { attributeFilter: ["data-mode", "data-variant"] });

  // A result rests on its story. The boxes hold their last frame for a moment first.
  const holdMillis = 1000;
  let lastStory = "";
  let timer = 0;
  new MutationObserver(() => {
    const { story = "" } = figure.dataset;
    if (story === lastStory) return;
    clearTimeout(timer);
    if (lastStory && lastStory !== "grows") show("");
    if (story === "rests") timer = window.setTimeout(() => show("whole"), lastStory ? holdMillis : 0);
    lastStory = story;
  }).observe(figure, { attributeFilter: ["data-story"] });
}
