// Keeps a sheet the same on the presenter's page and on the projector, which are two windows of one
// browser. Nothing goes through the room, so each phone drags for itself.
import { roomKey } from "../../lib/saved.js";

export const isPresented = document.body.matches(".room-drive, .room-screen");

/**
 * Call `send` after the user has changed the view, and `ask` once this window can show the other's.
 * @template View
 * @param {string} name
 * @param {{read: () => View, isChanged: () => boolean, apply: (view: View) => void}} sheet
 */
export function mirror(name, { read, isChanged, apply }) {
  const channel = isPresented ? new BroadcastChannel(roomKey("sheet", name)) : undefined;
  let applying = false;
  const send = () => {
    if (!applying) channel?.postMessage(read());
  };
  channel?.addEventListener("message", ({ data }) => {
    if (data === "ask") {
      if (isChanged()) send();
      return;
    }
    applying = true;
    apply(data);
    applying = false;
  });
  return { send, ask: () => channel?.postMessage("ask") };
}
