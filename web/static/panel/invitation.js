// The playground opens with an invitation: its rows are faults to try, and a row shows its result once it
// has been opened. The other results and the conclusion appear when the visitor enters a lock.
// stage-panel-invitation.css hides them.
import { afterPress, panel } from "./view.js";

/** @param {HTMLElement} row */
export const revealResult = (row) => row.toggleAttribute("data-tried", true);

export const endInvitation = () => afterPress(() => panel.removeAttribute("data-inviting"));
