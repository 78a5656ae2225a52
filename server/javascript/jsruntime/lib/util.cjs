const host = require("./host");

const MAX_DEPTH = 2;
const MAX_ITEMS = 100;

/** Formats a value as Node does, but on one line. @param {any} value @param {number} depth @returns {string} */
function show(value, depth) {
  if (typeof value === "string") return `'${value}'`;
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value === "function") return `[Function: ${value.name || "(anonymous)"}]`;
  if (value instanceof Error) return String(value) + host.assumedVersionHint(value);
  if (value === null || typeof value !== "object" || value instanceof RegExp) return String(value);
  if (value instanceof Date) return value.toJSON();
  if (depth > MAX_DEPTH) return Array.isArray(value) ? "[Array]" : "[Object]";

  /** @param {unknown} item */
  const child = (item) => show(item, depth + 1);
  /** @param {any[]} items @param {(item: any) => string} each */
  function list(items, each) {
    const shown = items.slice(0, MAX_ITEMS).map(each);
    if (items.length > MAX_ITEMS) shown.push(`... ${items.length - MAX_ITEMS} more items`);
    return shown.length > 0 ? ` ${shown.join(", ")} ` : "";
  }
  if (Array.isArray(value)) return `[${list(value, child)}]`;
  if (value instanceof Set) return `Set(${value.size}) {${list([...value], child)}}`;
  if (value instanceof Map) return `Map(${value.size}) {${list([...value], (pair) => pair.map(child).join(" => "))}}`;
  const type = value.constructor?.name ?? "Object";
  return `${type === "Object" ? "" : type + " "}{${list(Object.keys(value), (key) => `${key}: ${child(value[key])}`)}}`;
}

/** @param {unknown} value */
const inspect = (value) => show(value, 0);
/** @param {unknown} value */
const text = (value) => (typeof value === "string" ? value : inspect(value));

/** @type {Record<string, (value: any) => unknown>} */
const verbs = { s: text, d: Number, i: parseInt, f: parseFloat, j: JSON.stringify, o: inspect, O: inspect, c: () => "" };

/** @param {...unknown} args */
function format(...args) {
  const [template, ...rest] = args;
  if (typeof template !== "string" || rest.length === 0) return args.map(text).join(" ");
  const head = template.replace(/%([sdifjoOc%])/g, (match, verb) => {
    if (verb === "%") return "%";
    return rest.length > 0 ? String(verbs[verb](rest.shift())) : match;
  });
  return [head, ...rest].map(text).join(" ");
}

/** @param {Function} original */
function promisify(original) {
  const custom = Reflect.get(original, promisify.custom);
  if (typeof custom === "function") return custom;
  if (original === setTimeout) return require("./timers_promises.cjs").setTimeout;
  return /** @this {unknown} @param {...unknown} args */ function (...args) {
    return new Promise((resolve, reject) => {
      /** @param {unknown} error @param {unknown} value */
      const callback = (error, value) => (error ? reject(error) : resolve(value));
      original.call(this, ...args, callback);
    });
  };
}

/** @param {(...args: any[]) => Promise<unknown>} original */
function callbackify(original) {
  return /** @this {unknown} @param {...any} args */ function (...args) {
    const callback = args.pop();
    original.apply(this, args).then((value) => callback(null, value), callback);
  };
}

/** @param {Function} child @param {Function} parent */
function inherits(child, parent) {
  Object.defineProperty(child, "super_", { value: parent, writable: true, configurable: true });
  Object.setPrototypeOf(child.prototype, parent.prototype);
}

/** @param {any} a @param {any} b @param {[object, object][]} open The pairs that are being compared. @returns {boolean} */
function deepEqual(a, b, open) {
  if (Object.is(a, b) || open.some(([x, y]) => x === a && y === b)) return true;
  if (typeof a !== "object" || typeof b !== "object" || !a || !b || Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false;
  const equal = (/** @type {unknown} */ x, /** @type {unknown} */ y) => deepEqual(x, y, [...open, [a, b]]);
  if (a instanceof Map || a instanceof Set) {
    const others = [...b];
    return a.size === b.size && [...a].every((entry) => others.some((other, i) => equal(entry, other) && others.splice(i, 1)));
  }
  if (a instanceof Date ? a.getTime() !== b.getTime() : (a instanceof RegExp || a instanceof Error) && String(a) !== String(b)) return false;
  const keys = Object.keys(a);
  return (!Array.isArray(a) || a.length === b.length) && keys.length === Object.keys(b).length && keys.every((key) => Object.hasOwn(b, key) && equal(a[key], b[key]));
}

promisify.custom = Symbol.for("nodejs.util.promisify.custom");
inspect.custom = Symbol.for("nodejs.util.inspect.custom");

module.exports = {
  _extend: Object.assign,
  callbackify,
  debuglog: () => () => {},
  deprecate: (/** @type {Function} */ original) => original,
  format,
  inherits,
  inspect,
  isArray: Array.isArray,
  isDeepStrictEqual: (/** @type {unknown} */ a, /** @type {unknown} */ b) => deepEqual(a, b, []),
  promisify,
};
