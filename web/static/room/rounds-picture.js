// A page of the rounds opens on their first challenge, wherever the room is. Its stage therefore
// stays hidden until the viewer has the room's run, and a phone votes in the poll's form.
import { create } from "../../lib/dom.js";
import { hasState } from "../../lib/figure.js";
import { onStageChange, showsRoomRun } from "./ballot-state.js";
import { role, say, stage } from "./dom.js";
import { onChange, state } from "./state.js";

/** How long the stage may show the previous move while the next one loads. */
const graceMs = 1_000;

/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;
let wasOffline = false;

export const hasPicture = () => document.body.hasAttribute("data-picture");

/** @param {boolean} current */
function setPicture(current) {
  clearTimeout(timer);
  timer = undefined;
  document.body.toggleAttribute("data-picture", current);
}

function update() {
  const reconnected = wasOffline && state.status === "open";
  wasOffline = state.status !== "open";

  // A participant who explores or has control may be ahead of the room's run.
  const leadsPicture =
    (state.exploring && lockstepViewer.started()) || (state.you.driver && hasPicture());
  if (hasState(stage, "failed")) setPicture(false);
  else if (showsRoomRun() || leadsPicture) setPicture(true);
  else if (reconnected) setPicture(false);
  else timer ??= setTimeout(setPicture, graceMs, false);
}

if (hasState(stage, "rounds")) {
  if (role === "view")
    stage.before(create("p", { className: "ballot-wait" }, say("room.ballot.watch")));
  onChange(update);
  onStageChange(update);
}
