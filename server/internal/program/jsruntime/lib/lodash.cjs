// The functions of lodash that code around a lock commonly uses. Using another one is refused.

/** @param {any} value */
const isObject = (value) => Object(value) === value;
/** @param {any} value */
const isPlainObject = (value) => isObject(value) && [null, Object.prototype].includes(Object.getPrototypeOf(value));
/** @param {any} path @returns {any[]} */
const pathOf = (path) => (Array.isArray(path) ? path : (String(path).match(/[^.[\]]+/g) ?? []));

/** @param {any} object @param {any} path @param {unknown} [fallback] */
function get(object, path, fallback) {
  const value = object?.[path] ?? pathOf(path).reduce((parent, key) => parent?.[key], object);
  return value === undefined ? fallback : value;
}

/** @param {any} rule @returns {(...args: any[]) => any} */
function iteratee(rule) {
  if (typeof rule === "function") return rule;
  if (isObject(rule)) return (value) => Object.entries(rule).every(([key, wanted]) => isEqual(value?.[key], wanted));
  return rule == null ? (value) => value : (value) => get(value, rule);
}

/** @param {any} collection @returns {[any, any][]} */
const entries = (collection) => (Array.isArray(collection) ? [...collection.entries()] : Object.entries(collection ?? {}));

/** @param {any} a @param {any} b @returns {boolean} */
function isEqual(a, b) {
  if (!isObject(a) || !isObject(b) || typeof a === "function") return a === b || Object.is(a, b);
  if (a.constructor !== b.constructor) return false;
  if (a instanceof Date) return +a === +b;
  if (a instanceof Map || a instanceof Set) return a.size === b.size && [...a].every((item) => [...b].some((other) => isEqual(item, other)));
  return Object.keys(a).length === Object.keys(b).length && Object.keys(a).every((key) => key in b && isEqual(a[key], b[key]));
}

/** @param {any} value @returns {any} */
const cloneDeep = (value) => (Array.isArray(value) ? value.map(cloneDeep) : isPlainObject(value) ? lodash.mapValues(value, cloneDeep) : value);

/** @param {any} target @param {...any} sources */
function merge(target, ...sources) {
  for (const [key, value] of sources.flatMap(entries)) {
    if (isPlainObject(value) || Array.isArray(value)) target[key] = merge(isObject(target[key]) ? target[key] : Array.isArray(value) ? [] : {}, value);
    else if (value !== undefined || !(key in target)) target[key] = value;
  }
  return target;
}

/** @param {boolean} deep @returns {(target: any, ...sources: any[]) => any} */
const defaults =
  (deep) =>
  (target, ...sources) => {
    const result = Object(target);
    for (const [key, value] of sources.flatMap(entries)) {
      if (result[key] === undefined) result[key] = deep ? cloneDeep(value) : value;
      else if (deep && isPlainObject(result[key]) && isPlainObject(value)) defaults(deep)(result[key], value);
    }
    return result;
  };

let lastId = 0;

/** @type {Record<string, (...args: any[]) => any>} */
const lodash = {
  assign: Object.assign,
  extend: Object.assign,
  castArray: (value) => (Array.isArray(value) ? value : [value]),
  chunk: (list, size = 1) => lodash.times(Math.ceil(list.length / size), (/** @type {number} */ i) => list.slice(i * size, (i + 1) * size)),
  clamp: (value, lower, upper) => (upper === undefined ? Math.min(value, lower) : Math.max(Math.min(value, upper), lower)),
  clone: (value) => (Array.isArray(value) ? [...value] : isObject(value) ? Object.assign(Object.create(Object.getPrototypeOf(value)), value) : value),
  cloneDeep,
  compact: (list) => (list ?? []).filter(Boolean),
  defaults: defaults(false),
  defaultsDeep: defaults(true),
  defaultTo: (value, fallback) => (value == null || Number.isNaN(value) ? fallback : value),
  delay: (callback, ms, ...args) => setTimeout(callback, ms, ...args),
  every: (collection, rule) => lodash.map(collection, rule).every(Boolean),
  filter: (collection, rule) => entries(collection).flatMap(([key, value]) => (iteratee(rule)(value, key, collection) ? [value] : [])),
  find: (collection, rule) => entries(collection).find(([key, value]) => iteratee(rule)(value, key, collection))?.[1],
  flatten: (list) => (list ?? []).flat(),
  forEach: (collection, visit) => (entries(collection).some(([key, value]) => visit(value, key, collection) === false), collection),
  get,
  identity: (value) => value,
  isArray: Array.isArray,
  isBoolean: (value) => typeof value === "boolean",
  isEmpty: (value) => (value instanceof Map || value instanceof Set ? value.size : Object.keys(value ?? {}).length) === 0,
  isEqual,
  isError: (value) => value instanceof Error,
  isFinite: Number.isFinite,
  isFunction: (value) => typeof value === "function",
  isInteger: Number.isInteger,
  isNaN: Number.isNaN,
  isNil: (value) => value == null,
  isNull: (value) => value === null,
  isNumber: (value) => typeof value === "number",
  isObject,
  isPlainObject,
  isString: (value) => typeof value === "string",
  isUndefined: (value) => value === undefined,
  keys: (value) => Object.keys(value ?? {}),
  last: (list) => list?.at(-1),
  map: (collection, rule) => entries(collection).map(([key, value]) => iteratee(rule)(value, key, collection)),
  mapValues: (object, rule) => Object.fromEntries(entries(object).map(([key, value]) => [key, iteratee(rule)(value, key, object)])),
  memoize(compute, keyOf = lodash.identity) {
    const cache = new Map();
    /** @this {unknown} @param {...unknown} args */
    function memoized(...args) {
      const key = keyOf(...args);
      return (cache.has(key) ? cache : cache.set(key, compute.apply(this, args))).get(key);
    }
    return Object.assign(memoized, { cache });
  },
  merge,
  noop() {},
  now: () => Date.now(),
  omit: (object, ...keys) => lodash.pickBy(object, (/** @type {unknown} */ _, /** @type {string} */ key) => !keys.flat().includes(key)),
  omitBy: (object, rule) => lodash.pickBy(object, (/** @type {unknown[]} */ ...args) => !iteratee(rule)(...args)),
  once: (compute) => lodash.memoize(compute, lodash.noop),
  pick: (object, ...keys) => Object.fromEntries(keys.flat().flatMap((key) => (key in Object(object) ? [[key, object[key]]] : []))),
  pickBy: (object, rule) => Object.fromEntries(entries(object).filter(([key, value]) => iteratee(rule)(value, key))),
  random(...args) {
    const numbers = args.filter((arg) => typeof arg === "number");
    const [lower, upper] = (numbers.length < 2 ? [0, numbers[0] ?? 1] : numbers).sort((a, b) => a - b);
    return args.includes(true) || lower % 1 || upper % 1 ? lower + Math.random() * (upper - lower) : lower + Math.floor(Math.random() * (upper - lower + 1));
  },
  sample: (list) => list[lodash.random(list.length - 1)],
  some: (collection, rule) => lodash.map(collection, rule).some(Boolean),
  times: (count, make) => Array.from({ length: count }, (_, i) => iteratee(make)(i)),
  toNumber: Number,
  uniq: (list) => [...new Set(list)],
  uniqueId: (prefix = "") => `${prefix}${++lastId}`,
  values: (value) => Object.values(value ?? {}),
};
lodash.each = lodash.forEach;

module.exports = lodash;
