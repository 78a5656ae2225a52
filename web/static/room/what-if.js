// The caption of a run that no author has narrated: the shop, or a "what if" that the presenter
// has started by changing a lesson's run.
import { button, find, onAction, part, say, setText, show, stage } from "./dom.js";
import { captionTime, inShop, isVariant } from "./guide.js";
import { onScene } from "./scene.js";
import { act, onChange, state } from "./state.js";

export const inWhatIf = () => Boolean(find(".room-guide")) && captionTime() < 0 && !isVariant() && !state.exploring;

const narration = stage.querySelector("p.now");

function drawBeat() {
  const lines = narration?.textContent?.split("\n") ?? [];
  setText(find(".room-beat b"), lines.pop() ?? "");
  setText(find(".room-beat span"), lines.join(" "));
}

function draw() {
  const what = inWhatIf() && stage.dataset.change;
  show(part("beats"), inWhatIf() || inShop());
  show(part("what-if"), what);
  setText(part("what-if"), what ? say("room.what-if", { what }) : "");
  show(button("resume"), inWhatIf() && state.you.driver);
  drawBeat();
}

onChange(draw);
onScene(draw);
onAction("resume", () => act({ do: "resume" }));
new MutationObserver(draw).observe(stage, { attributeFilter: ["data-caption-time", "data-variant", "data-change"] });
if (narration) new MutationObserver(drawBeat).observe(narration, { childList: true, characterData: true, subtree: true });
