// The Ask panel, in which a learner types a question, or asks why something happened in a figure.
// This file connects the ways of asking. Figures are read and moved through bridge.js.
import { create, find } from "../../lib/dom.js";
import { isLoaded, watchState } from "../../lib/figure.js";
import { clearSelection, dropStaleChain } from "./answer.js";
import { setUpBack } from "./back.js";
import { input, panel, part, phrases, setTall } from "./elements.js";
import { figureForQuestion, figures, markUsed, pictureInView } from "./figures.js";
import { setUpHelp } from "./help.js";
import { openPanel, setSearching, setUpPanel } from "./panel.js";
import { ask } from "./question.js";

function connectQuestions() {
  part("form").onsubmit = (event) => {
    event.preventDefault();
    const question = input.value.trim();
    if (question) ask(question, figureForQuestion());
    else input.focus();
  };

  part("why").hidden = figures.length === 0;
  part("why").onclick = () => ask("", pictureInView());
  part("verdict").onclick = () => {
    setSearching(false);
    part("why").focus(); // the answer hides this button
    ask("", pictureInView(), true);
  };

  part("slot").onclick = () => setTall(Boolean(find(".model-reply", panel)));
  part("answer").addEventListener("click", () => setTall(false));
}

/**
 * The header scrolls away in a lesson, so each scene has its own button. The overview has none,
 * and neither has a mutex, whose events are those of the Redis node that models it.
 * @param {Element} figure
 */
function addWhyButton(figure) {
  const title = find(".frame-title > .panel-head > .panel-title", figure);
  if (!title || figure.matches("[data-overview] *, [data-detail=mutex]")) return;

  const { lang } = document.documentElement;
  const button = create(
    "button",
    { type: "button", className: "btn ask-scene", lang },
    phrases.why,
  );
  button.setAttribute("aria-describedby", title.id);
  button.onclick = () => {
    setSearching(false);
    openPanel(button);
    ask("", figure);
  };

  const followMode = () => {
    button.disabled = !isLoaded(figure);
  };
  followMode();
  watchState(figure, ["mode"], followMode);

  const details = find(".guide > [data-do=details]", figure);
  if (details) details.before(button);
  else title.parentElement?.append(button);
}

setUpPanel();
connectQuestions();
setUpHelp();
setUpBack();

if (figures.length > 0) lockstepViewer.on("deselected", clearSelection);
for (const figure of figures) {
  figure.addEventListener("focusin", () => markUsed(figure));
  figure.addEventListener("pointerdown", () => markUsed(figure));
  watchState(figure, ["shown", "variant"], dropStaleChain);
  addWhyButton(figure);
}
