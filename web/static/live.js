// The page of a sandbox, demo or live session. The server renders every frame.

/**
 * @typedef {object} Frame
 * @property {Record<string, string>} parts HTML by element name
 * @property {"live" | "ended" | "rewound" | "recording"} mode
 * @property {string} status
 * @property {string} clock
 * @property {boolean} presenter
 * @property {boolean} full
 * @property {boolean} outdated
 * @property {number} first
 * @property {number} step
 * @property {number} last
 */

const POLL_MS = { presenter: 100, viewer: 250, retry: 1000 };
const FRAME_TIMEOUT_MS = 10_000;

/** @param {string} name */
const element = (name) => /** @type {HTMLElement} */ (document.getElementById(`live-${name}`));
const page = element("page");
const timeline = /** @type {HTMLInputElement} */ (element("timeline"));
const file = /** @type {HTMLInputElement} */ (element("file"));
const dialog = /** @type {HTMLDialogElement} */ (element("dialog"));

/** Returns the key or room code, and hides it: the address bar may be on a projector. */
function takeToken() {
  const given = location.hash.slice(1);
  try {
    if (given) sessionStorage.setItem("lockstep.live", given);
    history.replaceState(null, "", location.pathname);
    return sessionStorage.getItem("lockstep.live") ?? "";
  } catch {
    return given; // storage is disabled
  }
}

let token = takeToken();
addEventListener("hashchange", () => { token = takeToken(); });

/** @param {string} path @param {RequestInit} [options] */
async function request(path, options) {
  const response = await fetch(path, { ...options, headers: { Authorization: `Bearer ${token}` } })
    .catch(() => { throw new Error(page.dataset.offline); });
  if (!response.ok) throw new Error(await response.text());
  return response;
}

/** Sets text only if it changed, so screen readers announce it once.
 * @param {string} name @param {string} text */
function setText(name, text) {
  if (element(name).textContent !== text) element(name).textContent = text;
}

/** @type {Map<string, string>} */
const shown = new Map();

/** Replaces a part of the page and keeps the keyboard focus in it.
 * @param {string} name @param {string} html */
function setPart(name, html) {
  if (shown.get(name) === html) return;
  shown.set(name, html);
  const part = element(name);
  const focused = part.contains(document.activeElement) && document.activeElement?.id;
  part.innerHTML = html;
  if (!focused) return;
  const target = name === "guide" ? element("next") : document.getElementById(focused);
  (target ?? part).focus({ preventScroll: true });
}

/** @type {string | undefined} The position that the server has yet to confirm. */
let wanted;
let seeks = 0;

/** Moves the playhead with one request at a time, so the last position wins.
 * @param {string} to */
async function seek(to) {
  const busy = wanted !== undefined;
  wanted = to;
  if (busy) return;
  try {
    for (let sent = ""; sent !== wanted;) {
      sent = wanted;
      await request(`seek?to=${sent}`, { method: "POST" });
    }
  } finally {
    wanted = undefined;
    seeks++;
  }
}

/** @param {Frame} frame @param {boolean} settled whether no seek overlapped the request */
function draw(frame, settled) {
  const past = frame.mode === "rewound" || frame.mode === "recording";
  page.dataset.mode = frame.mode;
  page.toggleAttribute("data-presenter", frame.presenter);
  for (const [name, html] of Object.entries(frame.parts)) setPart(name, html);
  setText("status", frame.status);
  setText("clock", frame.clock);
  element("full").hidden = !frame.full;
  element("outdated").hidden = !frame.outdated;
  element("read-only").hidden = !past;
  element("return").toggleAttribute("disabled", !past);
  element("save").toggleAttribute("disabled", frame.mode === "recording");
  if (!settled) return;
  timeline.min = String(frame.first);
  timeline.max = String(frame.last);
  timeline.value = String(frame.step);
}

async function poll() {
  let delay = POLL_MS.retry;
  try {
    const before = seeks;
    const path = element("picture").clientWidth < 600 ? "frame?narrow" : "frame";
    const response = await request(path, { signal: AbortSignal.timeout(FRAME_TIMEOUT_MS) });
    const frame = /** @type {Frame} */ (await response.json());
    draw(frame, wanted === undefined && before === seeks);
    setText("connection", "");
    delay = frame.presenter ? POLL_MS.presenter : POLL_MS.viewer;
  } catch (error) {
    setText("status", "");
    setText("connection", /** @type {Error} */ (error).message);
  }
  setTimeout(poll, delay);
}

/** Handles an event and shows any error.
 * @param {string} name @param {string} type @param {(event: Event) => unknown} handler */
function on(name, type, handler) {
  element(name).addEventListener(type, async (event) => {
    setText("error", "");
    try {
      await handler(event);
    } catch (error) {
      setText("error", /** @type {Error} */ (error).message);
      element("error").scrollIntoView({ block: "nearest" });
    }
  });
}

/** @param {string} path */
async function showDialog(path) {
  setPart("dialog-body", await (await request(path)).text());
  dialog.showModal();
}

/** @param {number} by */
function step(by) {
  timeline.valueAsNumber += by;
  return seek(timeline.value);
}

on("page", "click", async (event) => {
  const data = /** @type {Element} */ (event.target).closest("button")?.dataset;
  if (data?.menu) await showDialog(`menu?of=${encodeURIComponent(data.menu)}`);
  if (data?.command) {
    dialog.close();
    await request("command", { method: "POST", body: data.command });
  }
});
on("timeline", "input", () => seek(timeline.value));
on("back", "click", () => step(-1));
on("forward", "click", () => step(1));
on("return", "click", () => {
  timeline.focus(); // the button is about to be disabled
  return seek("live");
});
on("invite", "click", () => showDialog("room"));
on("close", "click", () => dialog.close());
on("open", "click", () => file.click());
on("file", "change", async () => {
  const body = file.files?.[0];
  file.value = "";
  if (body) await request("recording", { method: "POST", body });
});

const download = document.createElement("a");
download.download = "sandbox.lockstep";
on("save", "click", async () => {
  URL.revokeObjectURL(download.href);
  download.href = URL.createObjectURL(await (await request("recording")).blob());
  download.click();
});

poll();
