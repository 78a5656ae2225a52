// Reloads the "reconnecting" page once its room is available again. A Refresh header
// would not reload a URL with a fragment, such as the saved presenter link.
(() => {
  "use strict";

  const retryMs = 2_000;
  const timeoutMs = 10_000;

  /** @returns {Promise<boolean>} whether the server can answer for this page */
  const available = () =>
    fetch(location.href, { method: "HEAD", cache: "no-store", signal: AbortSignal.timeout(timeoutMs) })
      .then(({ status }) => status < 500, () => false);

  /** Schedules a check, with jitter so that a class does not return all at once. */
  const retry = () => {
    setTimeout(async () => {
      if (await available()) location.reload();
      else retry();
    }, retryMs * (1 + Math.random()));
  };
  retry();
})();
