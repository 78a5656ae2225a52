// Marks a run that no author has narrated: the shop, or a "what if" that the presenter
// has started by changing a lesson's run.
import { button, find, onAction, part, say, setText, show, stage } from "./dom.js";
import { captionTime, inShop, isVariant } from "./guide.js";
import { onScene } from "./scene.js";
import { act, onChange, state } from "./state.js";

export const inWhatIf = () => Boolean(find(".room-guide")) && captionTime() < 0 && !isVariant() && !state.exploring;

function draw() {
  const what = inWhatIf() && stage.dataset.change;
  stage.toggleAttribute("data-what-if", inWhatIf());
  stage.toggleAttribute("data-in-shop", inShop());
  show(part("what-if"), what);
  setText(part("what-if"), what ? say("room.what-if", { what }) : "");
  show(button("resume"), inWhatIf() && state.you.driver);
}

onChange(draw);
onScene(draw);
onAction("resume", () => act({ do: "resume" }));
new MutationObserver(draw).observe(stage, { attributeFilter: ["data-caption-time", "data-variant", "data-change"] });
