// What the browser stores. Released keys must keep their names. Storage can be blocked or full, so
// a read then finds nothing, and a write returns false.

// ---- Keys in localStorage. wasm/course and static/lesson.js use those of lessons too. ----

/** @typedef {"answer" | "draft" | "edition" | "first" | "vote" | "figure" | "challenge" | "hints" | "attempt"} BlockRecord */

export const keyPrefix = "lockstep.";
/** The slug of the last lesson. */
export const courseKey = "lockstep.course";
/** The language of the samples and of the stepper, such as "js" or "go". */
export const codeLanguageKey = "lockstep.code";
export const freePlayKey = "lockstep.free-play";
export const entriesKey = "lockstep.progress.entries";
export const syncKey = "lockstep.progress.sync";
export const syncProbeKey = "lockstep.progress.probe";
export const membershipsKey = "lockstep.classes";
export const classProbeKey = "lockstep.class.probe";
export const classVotesKey = "lockstep.class.votes";
export const talkPollsKey = "lockstep.class.polls";
export const firstVotesKey = "lockstep.first-votes";
export const skippedInvitationKey = "lockstep.invitation.skipped";
/** @type {(slug: string | undefined, record: "done" | "place") => string} */
export const lessonKey = (slug, record) => `lockstep.lesson.${slug}.${record}`;
/** @type {(block: string, record: BlockRecord) => string} A block is named SLUG/ID. */
export const blockKey = (block, record) => `lockstep.lesson.${block.replace("/", `.${record}.`)}`;
/** @type {(kind: "draft" | "driver", editor: string) => string} With ".run" added, it holds the code that ran last. */
export const codeKey = (kind, editor) => `lockstep.${kind}.${editor}`;
export const proofKey = (/** @type {string} */ task) => `lockstep.class.proof.${task}`;
export const outlineKey = (/** @type {string} */ slug) => `lockstep.outline.${slug}`;
/** The editor's address in another language, with its fragment, while that page is opening. */
export const languageSwitchKey = "lockstep-language-switch";

// ---- Keys in sessionStorage ----

export const erasuresKey = "lockstep-erasures";
/** The path that a lesson's last button is opening. */
export const nextLessonKey = "lockstep-next-lesson";
/** The path that a keyboard is opening in a series of runs. */
export const seriesFocusKey = "lockstep-series-focus";
export const watchPositionKey = "lockstep-watch";
/** Written by static/boot/20-keep.js. */
export const leftAddressKey = "lockstep-left";
/** The version of a draft that this tab's editor shows. */
export const shownVersionKey = (/** @type {string} */ draft) => `lockstep-shown-${draft}`;
/** The fragment that holds the work on an empty cluster. */
export const clusterKey = (/** @type {string} */ scenario) => `lockstep-cluster-${scenario}`;
/** The search results that were open when the tab left a page. */
export const searchKey = (/** @type {string} */ path) => `lockstep-search-${path}`;
export const roomKey = (/** @type {unknown[]} */ ...parts) =>
  ["lockstep.room", document.body.dataset.room, ...parts].join(".");
export const ownQuestionKey = () => `lockstep-ask-${document.body.dataset.room}`;
export const receiptsKey = () => `lockstep-receipts-${document.body.dataset.room}`;

// ---- Access ----

/** @type {<T>(action: () => T, fallback: T) => T} */
function guarded(action, fallback) {
  try {
    return action();
  } catch {
    return fallback;
  }
}

/** @type {(storage: Storage, key: string, text: string | null) => boolean} */
function put(storage, key, text) {
  if (text === null) storage.removeItem(key);
  else storage.setItem(key, text);
  return true;
}

export const readLocal = (/** @type {string} */ key) =>
  guarded(() => localStorage.getItem(key), null);
export const readSession = (/** @type {string} */ key) =>
  guarded(() => sessionStorage.getItem(key), null);

/** @type {(key: string, text: string | null) => boolean} null removes the key. */
export const writeLocal = (key, text) => guarded(() => put(localStorage, key, text), false);
/** @type {typeof writeLocal} */
export const writeSession = (key, text) => guarded(() => put(sessionStorage, key, text), false);

/** Returns Lockstep's keys in localStorage. */
export const localKeys = () =>
  guarded(() => Object.keys(localStorage).filter((key) => key.startsWith(keyPrefix)), []);

/** @type {(text: string | null) => any} Returns null for JSON that is missing or damaged. */
export const parseSaved = (text) => guarded(() => JSON.parse(text ?? "null"), null);
