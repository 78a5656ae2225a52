// Draws what the panel says about timings: which ones the shop has, that an entry has switched them,
// and whose failover time to enter.
import { byId, setText } from "../../lib/dom.js";
import { valueOf } from "./fields.js";
import { afterPress, part } from "./view.js";

/** @import { Field, Timings, TimingsNotice } from "./types.js" */

export const timingsOffer = /** @type {HTMLButtonElement} */ (part(".lock-timings > button"));
export const backToSlowed = part(".timings-notice > button");
export const nearestAdvice = byId("nearest-setup");

/** @type {TimingsNotice | undefined} */
let notice;

/** @param {Timings} [timings] */
export function drawTimings(timings) {
  part(".lock-timings").hidden = !timings;
  if (!timings) nearestAdvice.hidden = true;
  setText(part(".lock-timings > span"), timings?.text ?? "");
  setText(timingsOffer, timings?.label ?? "");
  timingsOffer.value = timings?.offer ?? "";

  // Timings that a reader would not expect are also named while the assumptions are folded.
  const unexpected = timings?.kind === "slowed" || timings?.kind === "released";
  setText(part("summary > i"), unexpected ? timings.text : "");
}

/**
 * Shows the latest notice for as long as the fields have the values that it names.
 * @param {Field[]} fields
 * @param {TimingsNotice} [latest]
 */
export function updateNotice(fields, latest) {
  notice = latest ?? notice;
  const outdated = Object.entries(notice?.values ?? {}).some(
    ([name, value]) => valueOf(fields, name) !== value,
  );
  if (outdated) notice = undefined;
  afterPress(drawNotice);
}

function drawNotice() {
  const hidesFocusedButton = !notice && document.activeElement === backToSlowed;
  if (hidesFocusedButton) part("[name=fencing]").focus({ preventScroll: true });

  part(".timings-notice").hidden = !notice;
  setText(part(".timings-notice > span"), notice?.text ?? "");
}

/** Tells a user of Redis Cluster or of a managed Redis to enter the failover time. */
export function askForFailoverTime() {
  nearestAdvice.hidden = false;
  part("input[name=down_after]").focus();
}
