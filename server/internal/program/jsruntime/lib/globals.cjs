// Installs Node's globals. Each loads on first use, because every client has its own runtime.

/** @param {string} name @param {() => unknown} load */
function lazy(name, load) {
  /** @param {unknown} value */
  function set(value) {
    Object.defineProperty(globalThis, name, { value, writable: true, configurable: true });
    return value;
  }
  Object.defineProperty(globalThis, name, { get: () => set(load()), set, configurable: true });
}

for (const name of ["setTimeout", "setInterval", "setImmediate", "clearTimeout", "clearInterval", "clearImmediate"]) {
  lazy(name, () => Reflect.get(require("./timers.cjs"), name));
}
for (const name of ["TextEncoder", "TextDecoder", "atob", "btoa"]) {
  lazy(name, () => Reflect.get(require("./encoding.cjs"), name));
}
lazy("AbortController", () => require("./abort.cjs").AbortController);
lazy("AbortSignal", () => require("./abort.cjs").AbortSignal);
lazy("Buffer", () => require("./buffer.cjs").Buffer);
lazy("console", () => require("./console.cjs"));
lazy("crypto", () => require("./crypto.cjs"));
lazy("performance", () => require("./perf_hooks.cjs").performance);
lazy("process", () => require("./process.cjs"));
lazy("URL", () => require("./url.cjs").URL);
lazy("URLSearchParams", () => require("./url.cjs").URLSearchParams);
lazy("global", () => globalThis);
lazy("queueMicrotask", () => (/** @type {Function} */ callback) => void Promise.resolve().then(() => callback()));

// A call of a missing global must end the process: a ReferenceError could be caught.
const missing = ["fetch", "structuredClone", "Atomics", "Blob", "BroadcastChannel", "CustomEvent", "Event", "EventTarget", "FormData", "Headers"];
missing.push("Intl", "MessageChannel", "ReadableStream", "Request", "Response", "SharedArrayBuffer", "WebAssembly", "WebSocket");
for (const name of missing) lazy(name, () => require("./missing_global.cjs")(name));

Error.captureStackTrace = (target) => void Reflect.set(target, "stack", Reflect.get(target, "stack") ?? new Error().stack);
