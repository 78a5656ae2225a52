// The contract between the page's scripts and the WebAssembly viewer. wasm/dom/bridge.go is
// the other side: change both together. This script runs first, and defines lockstepViewer.
//
//   script to viewer   lockstepViewer.send(name, target, ...args)   see Messages
//   viewer to script   lockstepViewer.on(name, listener)            see Events
//                      attributes of a figure                       see lib/figure.js
//   browser services   the object lockstep                          see Host
import { fullAddress, inEditor, setAddress, takeCarriedRun } from "../../lib/address.js";

/**
 * The messages that the viewer accepts, with their arguments. Times are simulated
 * microseconds, and a run is a link. A page ignores the messages that it has no use for.
 * @typedef {PageMessages & FigureMessages & StageMessages} Messages
 */

/**
 * Messages whose target is null. "key" goes to the figure that has the focus, if one does.
 * @typedef {object} PageMessages
 * @property {[key: string, shift: boolean, control: boolean, modified: boolean, composing: boolean, focus: number, visibleFigures: number[]]} key focus is a viewer.On
 * @property {[]} address the URL fragment has changed
 * @property {[heading: string]} leave the page is hidden or unloading, so save its state
 * @property {[]} nudge the network or the tab is back, so skip the reconnection delay
 * @property {[]} redial replace the WebSocket, which may be dead
 * @property {[reducedMotion: boolean]} still the motion preference has changed
 * @property {[]} kept saved progress has changed elsewhere
 * @property {[]} read-on the reader has passed the figures after a lesson's last question
 * @property {[id: string, action: string, arg: string, answer: string]} block an action on a question
 * @property {[frame: Uint8Array]} pushed a binary frame from a room's socket
 * @property {[fragment: string, playhead: Playhead]} follow show a room's run and playhead
 */

/**
 * Messages whose target is a figure.player, or an element inside one.
 * @typedef {{
 *   do: [action: import("../../lib/figure-types.js").Command, arg: string],
 *   scrubber: [value: string],
 *   drop: [],
 *   speed: [factor: string],
 *   width: [pixels: number],
 *   "go-to": [at: number, prediction: string],
 *   variant: [run: string, at: number],
 *   compare: [changes: string, label: string, otherLabel: string],
 *   "select-event": [seq: number],
 *   "read-selection": [result: Selection],
 * }} FigureMessages
 * "do" presses the button with that data-do and data-arg, and "drop" releases the scrubber.
 * "variant" shows another run in a lesson's scene: "" for the scene's own, at -1 for the end.
 * "read-selection" pauses the figure and fills in its argument.
 */

/**
 * Messages for a figure that accepts faults: the playground, the editor, a challenge or a room.
 * @typedef {{
 *   form: [name: string, namesValuesAndDefaults: string[]],
 *   closed: [dialog: string],
 *   resized: [],
 *   detail: [level: string],
 *   scene: [],
 *   "open-variant": [run: string, at: number],
 *   present: [at: number, animate: boolean],
 *   pan: [pixels: number],
 *   zoom: [percent: number, x: number],
 *   seek: [x: number],
 * }} StageMessages
 * "scene" follows a change of the figure's markup. The last three act on the space-time diagram.
 */

/**
 * The events that the viewer emits, with their payloads.
 * @typedef {object} Events
 * @property {{fragment: string, playhead: Playhead, byUser: boolean}} moved in a room, the run or the playhead has changed
 * @property {{figure: Element}} deselected the playhead has left the event of "select-event"
 */

/**
 * See stage.Standing.
 * @typedef {{at: number, t: number, happened: number, playing: boolean, speed: number, animate?: boolean}} Playhead
 */

/**
 * The events that a question is about; see tutor.Request. It is empty while the run loads.
 * @typedef {{run?: string, event?: number, since?: number, hidden?: boolean}} Selection
 */

/**
 * The services that the scripts in boot/, stage/ and question/ add to the global lockstep.
 * The viewer deletes the global when it starts. Elements are identified by consecutive handles.
 * @typedef {object} Host
 * @property {string} root the server's base URL
 * @property {Element[]} figures
 * @property {() => number} next returns the next handle
 * @property {(element: Element) => number} keep assigns it
 * @property {(root: Element, selector: string) => number} find assigns one to each match, and counts them
 * @property {(size: number) => Uint8Array} buffer returns the buffer for a batch of DOM changes
 * @property {(length: number) => void} apply applies that batch; see wasm/dom/batch.go
 * @property {(name: string) => string} load reads localStorage
 * @property {(name: string, text: string) => void} save
 * @property {(name: string) => string} stored reads sessionStorage
 * @property {(name: string, text: string) => void} store
 * @property {() => string} lesson serializes the lesson's questions and scenes
 * @property {() => string} href returns the URL, with the fragment that the editor hides
 * @property {(url: string, push: boolean) => boolean} address changes the URL, if the browser allows it
 * @property {(field: Element) => boolean} copy copies a field to the clipboard
 * @property {(dialog: Element) => void} open
 * @property {<Name extends keyof Events>(name: Name, payload: Events[Name]) => void} emit
 * @property {(receive: (name: string, figure: number, ...args: unknown[]) => unknown) => void} listen starts the delivery of messages
 * @property {((send: Send) => void)[]} listeners called by listen
 */

/** @typedef {<Name extends keyof Messages>(name: Name, target: Element | null, ...args: Messages[Name]) => void} Send */

/**
 * @typedef {object} Viewer
 * @property {() => boolean} started
 * @property {(listener: () => void) => void} onStart must be called before the viewer starts
 * @property {Send} send does nothing until the viewer has started
 * @property {<Name extends keyof Messages>(subject: Element, name: Name, target: Element | null, ...args: Messages[Name]) => void} sendLatest
 *   is like send, but until then it keeps the latest message of each name about subject
 * @property {<Name extends keyof Events>(name: Name, listener: (payload: Events[Name]) => void) => void} on
 * @property {(run: {link: string, parent?: string, at: number}) => void} openRun
 *   shows a run on the stage, paused, as a branch of parent if there is one
 */

/** @type {Send | undefined} */
let deliver;
/** @type {(() => void)[]} */
const startListeners = [];
/** @type {{subject: Element, name: string, send: () => void}[]} */
const queue = [];
const events = new EventTarget(); // keeps a listener's exception from reaching the viewer

/** @type {Pick<Host, "emit" | "listeners">} */
const host = {
  emit: (name, detail) => void events.dispatchEvent(new CustomEvent(name, { detail })),
  listeners: [
    (send) => {
      deliver = send;
      for (const listener of startListeners) listener();
      queueMicrotask(() => queue.splice(0).forEach((message) => message.send())); // once the viewer is connecting
    },
  ],
};

/** @type {Viewer} */
const viewer = {
  started: () => deliver !== undefined,
  onStart: (listener) => void startListeners.push(listener),
  send: (name, target, ...args) => deliver?.(name, target, ...args),
  sendLatest(subject, name, target, ...args) {
    const send = () => viewer.send(name, target, ...args);
    const earlier = queue.find((message) => message.subject === subject && message.name === name);
    if (deliver) send();
    else if (earlier) earlier.send = send;
    else queue.push({ subject, name, send });
  },
  on: (name, listener) =>
    events.addEventListener(name, (event) => listener(/** @type {CustomEvent} */ (event).detail)),
  openRun({ link, parent, at }) {
    // The fragment is the stage's state, so a viewer that has yet to start finds the run there.
    const branches = parent ? `r=${parent}&r=0.${link}&p=1` : `r=${link}`;
    setAddress(`#${branches}&t=${at}`);
    viewer.send("address", null);
  },
};

/** Gives the editor's history entry the run of a link, or the one from the page in another language. */
function adoptEditorRun() {
  const address = fullAddress();
  address.hash = takeCarriedRun() || address.hash;
  setAddress(address);
}

if (inEditor()) {
  adoptEditorRun();
  addEventListener("hashchange", adoptEditorRun);
}
Object.assign(globalThis, { lockstep: host, lockstepViewer: viewer });
