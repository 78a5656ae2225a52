// Fills in the checks of lock libraries that were still running when the page was served.

const POLL_MS = 1000;
const RETRY_MS = 5000;

const pending = () => [...document.querySelectorAll("[data-state=pending]")];

async function refresh() {
  let delay = POLL_MS;
  try {
    const response = await fetch(location.pathname);
    if (!response.ok) throw new Error(response.statusText);
    const latest = new DOMParser().parseFromString(await response.text(), "text/html");
    for (const element of pending()) {
      const result = latest.getElementById(element.id);
      if (result && result.dataset.state !== "pending") element.replaceWith(result);
    }
  } catch {
    delay = RETRY_MS;
  }
  if (pending().length > 0) setTimeout(refresh, delay);
}

if (pending().length > 0) setTimeout(refresh, POLL_MS);
