// The code page. It sends the program to the server and opens the resulting run on the stage
// by changing the URL fragment. The viewer reports back through two attributes of the stage:
// data-shown (the run's link) and data-running (the running lines).

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * @param {string} tag
 * @param {...(Node | string)} children
 */
function element(tag, ...children) {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

const page = /** @type {Record<string, string>} */ (byId("program").dataset);
const stage = byId("stage");
const area = /** @type {HTMLTextAreaElement} */ (byId("program-source"));
const starter = area.defaultValue;
const checkButtons = [...byId("program").querySelectorAll(".program-checks button")]
  .map((button) => /** @type {HTMLButtonElement} */ (button));

/** @type {SourceEditor} The text area, until CodeMirror has loaded. */
let editor = {
  text: () => area.value,
  setText(text) { area.value = text; },
  focus(line) {
    if (line) {
      const lines = area.value.split("\n").slice(0, line);
      const end = lines.join("\n").length;
      area.setSelectionRange(end - lines[lines.length - 1].length, end);
    }
    area.focus();
  },
  reveal() {},
  showProblem() {},
  showRunning() {},
};

/** @type {{link?: string, source?: string}} The run in the picture. */
let shown = {};
/** @type {{link: string, source?: string, onShown?: () => void} | undefined} The run that the viewer is loading. */
let opening;
/** @type {ProgramReply} The results on display. */
let results = {};
/** @type {ProgramReply} The last graded submission. */
let graded = {};
/** @type {AbortController | undefined} */
let inFlight;

// ---- Drafts ----

const draftKey = `lockstep.draft.${page.draft}`;
const lastRunKey = `${draftKey}.run`;

/** @param {string} key */
function load(key) {
  try {
    return localStorage.getItem(key);
  } catch { // storage is disabled
    return null;
  }
}

/**
 * @param {string} key
 * @param {string} text
 */
function save(key, text) {
  try {
    localStorage.setItem(key, text);
  } catch { // storage is disabled or full
    byId("program-unsaved").hidden = false;
  }
}

const draft = lockstepProgress.openDraft(draftKey, {
  text: () => editor.text(),
  show: (source) => showSource(source || starter),
  focus: () => editor.focus(),
  isUntouched: () => editor.text() === starter && intent !== "#run",
});

// Only typing saves the draft. Reset, the solution and shared links leave it alone.
function onEdit() {
  draft.save(editor.text());
  refresh();
}

/** @param {string} source */
function replaceSource(source) {
  draft.startFrom(source);
  showSource(source);
}

/** @param {string} source */
function showSource(source) {
  if (source !== editor.text()) editor.setText(source);
  refresh();
}

// ---- Results ----

/** @param {string} source */
const isShown = (source) => shown.source?.replace(/\r\n?/g, "\n") === source;

/** Updates everything that depends on whether the picture shows the code in the editor. */
function refresh(followLine = false) {
  const source = editor.text();
  const current = isShown(source);
  draft.render();
  byId("program-stale").hidden = current || shown.source === undefined || Boolean(opening ?? inFlight);
  const lines = current && stage.dataset.running ? stage.dataset.running.split(",") : [];
  editor.showRunning(lines.map((entry) => {
    const [line, ...clients] = entry.split(" ");
    return { line: Number(line), clients };
  }), followLine);
  checkButtons.forEach((button, i) => {
    button.ariaCurrent = String(!button.disabled && graded.checks?.[i]?.run?.link === shown.link);
  });
}

/** @param {ProgramReply} reply */
function showResults(reply) {
  results = reply;
  const { problem, console: output = [] } = reply;
  const box = byId("program-problem");
  box.replaceChildren();
  if (problem) {
    box.append(element("b", problem.title));
    if (problem.line) {
      const jump = element("button", page.line.replace("{n}", String(problem.line)));
      jump.className = "btn btn-line";
      jump.onclick = () => editor.focus(problem.line);
      box.append(jump);
    }
    if (problem.message) box.append(element("pre", problem.message));
    if (problem.advice) box.append(element("p", problem.advice));
  }
  if (reply.source === editor.text()) editor.showProblem(problem, output);
  else editor.showProblem();
  byId("program-console").hidden = output.length === 0;
  byId("program-output").replaceChildren(...output.map(({ time, client, level, text }) => {
    const row = element("li", element("small", time), element("b", client), element("span", text));
    row.dataset.level = level;
    return row;
  }));
}

/** @param {ProgramReply} reply */
function showGrade(reply) {
  graded = reply;
  checkButtons.forEach((button, i) => {
    const check = reply.checks?.[i];
    const state = check ? (check.passed ? "passed" : "failed") : "";
    button.disabled = !check?.run;
    button.dataset.state = state;
    button.firstElementChild?.replaceChildren(page[state] ?? "");
    button.querySelector("small")?.replaceChildren(check?.reason ?? "");
  });
  byId("program-solved").hidden = !reply.solved;
  if (reply.solved && reply.source !== page.solution) save(page.progress, "yes");
}

// ---- Running ----

/**
 * @param {{source?: string, link?: string}} request
 * @param {AbortSignal} [signal]
 * @returns {Promise<ProgramReply>}
 */
async function post(request, signal) {
  try {
    const headers = { "Content-Type": "application/json" };
    return await (await fetch(location.href, { method: "POST", headers, body: JSON.stringify(request), signal })).json();
  } catch (error) { // an error page is not JSON
    if (error instanceof SyntaxError) return { problem: { title: page.serverError, advice: page.serverAdvice } };
    return { problem: { title: page.offline } };
  }
}

/**
 * Plays a run from its start, or opens it paused at its decisive moment.
 * @param {ProgramRun} run
 * @param {string | undefined} source
 * @param {boolean} play
 */
function openRun({ link, parent, at }, source, play) {
  play &&= !matchMedia("(prefers-reduced-motion: reduce)").matches;
  opening = { link, source, onShown: play ? startPlayback : undefined };
  const branches = parent ? `r=${parent}&r=0.${link}&p=1` : `r=${link}`;
  history.replaceState(null, "", `#${branches}&t=${play ? 0 : at}`);
  dispatchEvent(new PopStateEvent("popstate"));
  requestAnimationFrame(followStage); // no attribute changes if the run is already shown
}

/** @param {boolean} requested Whether the user pressed Run, and so expects playback. */
async function run(requested) {
  inFlight?.abort();
  const { signal } = (inFlight = new AbortController());
  const source = editor.text();
  byId("program-run").ariaBusy = "true";
  const reply = await post({ source, link: stage.dataset.shown }, signal);
  if (signal.aborted) return;
  inFlight = undefined;
  byId("program-run").ariaBusy = null;
  showResults(reply);
  if (page.progress) showGrade(reply);
  if (reply.run) {
    save(lastRunKey, source);
    openRun(reply.run, source, requested && !reply.problem && !reply.checks);
  }
  refresh();
  if (requested) reveal(reply.problem ? "program-problem" : reply.checks ? "program-grade" : "program-picture");
}

/** Returns the link for "Find a failure", running any edits first; nothing if they cannot run. */
async function runToSearch() {
  if (isShown(editor.text())) return shown.link;
  await run(false);
  if (!results.run) reveal("program-problem");
  return results.run?.link;
}

/** @param {string} id */
function reveal(id) {
  byId(id).scrollIntoView({ block: "nearest" });
}

function startPlayback() {
  const button = /** @type {HTMLElement} */ (stage.querySelector("[data-do=play]"));
  if (stage.dataset.mode !== "playing") button.click();
}

/** Follows the run in the picture, which also changes with faults, branches and history. */
async function followStage() {
  const link = stage.dataset.shown;
  const previous = shown;
  const arrived = opening?.link === link ? opening : undefined;
  if (link !== previous.link) shown = { link, source: arrived?.source ?? previous.source };
  if (arrived) {
    opening = undefined;
    shown.source = arrived.source;
    arrived.onShown?.();
  }
  refresh(link === previous.link && !arrived);
  if (link === previous.link || (arrived && results.run?.link === link)) return;

  const before = results;
  const reply = await post({ link });
  if (shown.link !== link) return;
  shown.source = reply.source;
  // Show the run's code, unless the editor has newer edits of it.
  const foreign = previous.link ? reply.source !== previous.source : linked && reply.source !== load(lastRunKey);
  if (foreign && reply.source && !inFlight) replaceSource(reply.source);
  // The page's first run must not hide an error in the draft.
  if (results === before && (previous.link || !results.problem)) showResults(reply);
  refresh();
}

// ---- Start ----

const intent = location.hash;
const linked = /[#&]r=/.test(intent) && !intent.includes(`r=${stage.dataset.run}&`);

if (page.faults) stage.dataset.exploreFaults = page.faults;
if (page.goal) stage.dataset.exploreGoal = page.goal;
stage.addEventListener("lockstep-search", (event) => { /** @type {CustomEvent} */ (event).detail.run = runToSearch(); });
byId("program").addEventListener("lockstep-code", (event) => { /** @type {CustomEvent} */ (event).detail.code = editor.text(); });
new MutationObserver(followStage).observe(stage, { attributeFilter: ["data-shown", "data-running"] });
area.addEventListener("input", onEdit);
byId("program-run").removeAttribute("disabled");
byId("program-run").onclick = () => run(true);
byId("program").addEventListener("keydown", (event) => {
  if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  event.stopPropagation();
  run(true);
}, { capture: true });
byId("program-reset").onclick = () => showSource(starter); // typing then starts the draft over
byId("program-solution")?.addEventListener("click", () => replaceSource(page.solution));
byId("program-restore").onclick = () => {
  replaceSource(draft.saved() ?? starter);
  editor.focus();
};
byId("program-world")?.addEventListener("change", ({ target }) => {
  save(lastRunKey, editor.text());
  location.assign(`?world=${encodeURIComponent(/** @type {HTMLSelectElement} */ (target).value)}#rerun`);
});
checkButtons.forEach((button, i) => {
  button.onclick = () => {
    const checked = graded.checks?.[i].run;
    if (checked) openRun(checked, graded.source, false);
    reveal("program-picture");
  };
});

if (area.value !== starter) onEdit(); // typed before this script ran
else if (intent === "#rerun") replaceSource(load(lastRunKey) ?? starter);
else replaceSource(intent === "#run" ? starter : draft.saved() || starter);

if (intent === "#edit") editor.focus();
if (intent === "#rerun") byId("program-world")?.focus();
if (intent === "#run" || intent === "#rerun") run(true);
else if (!intent.includes("=") && editor.text() !== starter) run(false);

import(new URL(page.codemirror, location.href).href).then(({ createEditor }) => {
  if (!createEditor) return; // built without npm
  editor = createEditor(area, onEdit);
  const todo = editor.text().split("\n").findIndex((line) => line.includes("// TODO"));
  if (todo >= 0) editor.reveal(todo + 1);
  showResults(results);
  refresh();
}, console.warn);
