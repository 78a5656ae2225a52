// Shows Redis's own words in step with a live picture. The server sends each entry and reply with
// its position in the trace, and the viewer publishes the position of the picture.
import { all, find, stage } from "./dom.js";

const maxEntries = 8;
const log = find("#live-log");

/** Shows the latest entries that the picture has reached, as many as fit. */
export function revealLog() {
  if (!log) return;
  const reached = Number(stage.dataset.position ?? 0);
  for (const part of all("#live-log [data-position]")) part.hidden = Number(part.dataset.position) > reached;
  const entries = all("#live-log > :not([hidden])");
  for (const [index, entry] of entries.slice(0, -1).entries()) {
    entry.hidden = entries.length - index > maxEntries || log.scrollHeight > log.clientHeight + 1;
  }
}

if (log?.parentElement) {
  new MutationObserver(revealLog).observe(stage, { attributeFilter: ["data-position"] });
  new ResizeObserver(revealLog).observe(log.parentElement);
}
