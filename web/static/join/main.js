// Scripts of the pages that lead into a room: the presenter key form and the "reconnecting" page.
import { takeFromLink } from "../../lib/link.js";

const retryMs = 2_000;
const timeoutMs = 10_000;

/**
 * Moves the key from a saved presenter link's fragment into the form. Browsers do not
 * send fragments, so the key reaches the server only when the presenter submits it.
 * @param {HTMLInputElement} field
 */
const fillKey = (field) => {
  const key = takeFromLink("key");
  if (!key) return;
  field.value = key;
  document.querySelector("[data-room-key-there]")?.removeAttribute("hidden");
  field.form?.querySelector("button")?.focus();
};

/** @returns {Promise<boolean>} whether the server can answer for this page */
const available = () =>
  fetch(location.href, {
    method: "HEAD",
    cache: "no-store",
    signal: AbortSignal.timeout(timeoutMs),
  }).then(
    ({ status }) => status < 500,
    () => false,
  );

/**
 * Reloads once the room is available, with jitter so that a class does not return all at
 * once. A Refresh header would not reload a URL with a fragment, such as a presenter link.
 */
const retry = () => {
  setTimeout(
    async () => {
      if (await available()) location.reload();
      else retry();
    },
    retryMs * (1 + Math.random()),
  );
};

const field = document.querySelector("[data-room-key]");
if (field instanceof HTMLInputElement) {
  fillKey(field);
  addEventListener("hashchange", () => fillKey(field));
}
if (document.querySelector("[data-room-retry]")) retry();
