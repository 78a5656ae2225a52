// Live demos between a room's scenes. A demo has a different stage, so every page reloads when
// one starts or ends. See server/site/room_demo.go.
import { all, find, onAction, part, setPressed, show, stage } from "./dom.js";
import { post } from "./socket.js";
import { hasEnded, onChange, onUpdate, reload, report, state } from "./state.js";

const { demo: shown = "", demoName = "", demoOffered = "" } = find("main.room")?.dataset ?? {};

/** The page shows a demo from which the room can return to its scenes. */
export const inDemo = shown !== "";

/** @param {string} name */
const triedKey = (name) => `lockstep.room.${document.body.dataset.room}.demo.${name}.${state.room.screen?.restarts ?? 0}`;

/** @type {Set<string>} For a browser that blocks storage. */
const tried = new Set();

/** @param {string} name */
function markTried(name) {
  tried.add(triedKey(name));
  try {
    sessionStorage.setItem(triedKey(name), "yes");
  } catch { // the clicker then offers the demo again after a reload
  }
}

/** @param {string} name */
function wasTried(name) {
  try {
    return tried.has(triedKey(name)) || sessionStorage.getItem(triedKey(name)) !== null;
  } catch {
    return false;
  }
}

const notice = part("demo-starting");

/** The clicker must wait, because its next step would end the demo before this page shows it. */
export const isDemoStarting = () => notice?.hidden === false;

/** @param {string} name */
async function start(name) {
  if (isDemoStarting()) return "";
  show(notice, true);
  const refusal = await post("demo", { do: "start", name });
  if (refusal) show(notice, false);
  else reload();
  return refusal;
}

export const stopDemo = async () => report(await post("demo", { do: "stop" }));

/**
 * Starts the lesson's next demo. Each is started once. A presenter without the host's key skips it.
 * @returns {Promise<boolean>} whether that used up the clicker's press
 */
export async function startOfferedDemo() {
  const name = demoOffered.split(" ").find((offered) => !wasTried(offered));
  if (!name) return false;
  const refusal = await start(name);
  if (refusal === "demo-key") return false;
  markTried(name);
  report(refusal);
  return true;
}

const keyForm = /** @type {HTMLFormElement | null} */ (part("demo-key"));
keyForm?.addEventListener("submit", async (event) => {
  event.preventDefault();
  const refusal = await post("demo", { do: "key", key: String(new FormData(keyForm).get("key")) });
  show(keyForm, refusal);
  report(refusal);
  if (!refusal) find("[data-room-do=demo-start]:enabled")?.focus();
});

onAction("demo-stop", stopDemo);
onAction("demo-start", async ({ name = "" }) => {
  const refusal = await start(name);
  report(refusal);
  if (refusal !== "demo-key") return;
  show(keyForm, true); // a restarted server has a new key
  keyForm?.querySelector("input")?.focus();
});

/**
 * Remembers across a reload whether this tab lost its connection during a demo.
 * @param {boolean} interrupted
 * @returns {boolean} the previous value
 */
function swapInterrupted(interrupted) {
  const key = `lockstep.room.${document.body.dataset.room}.interrupted`;
  try {
    const previous = sessionStorage.getItem(key) === "true";
    sessionStorage.setItem(key, String(interrupted));
    return previous;
  } catch { // storage is blocked
    return false;
  }
}

// A demo does not survive its server. Say why the picture has changed, until the room moves on.
show(part("demo-ended"), swapInterrupted(false) && !inDemo);
onUpdate(({ prev, room }) => {
  if (prev && (room?.head || room?.poll)) show(part("demo-ended"), false);
});

onChange(() => {
  const { room, status, exploring } = state;
  show(part("desk-demos"), !hasEnded());
  for (const element of all("[data-room-do=demo-start]")) setPressed(element, element.dataset.name === demoName);
  const wanted = room.ended ? "" : room.screen?.demo ?? "";
  if (inDemo && wanted === shown) markTried(demoName);
  if (inDemo && wanted === shown) swapInterrupted(status !== "open");
  if (status === "open" && wanted !== shown && (!exploring || stage.dataset.live)) reload();
});
