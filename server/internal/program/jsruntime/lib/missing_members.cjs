// Defines the methods of globals that Node.js has and Lockstep lacks. See members.go.
const host = require("./host");

/** The ones that a lock may well use. @type {Record<string, Function>} */
const implemented = {
  "Promise.withResolvers"() {
    const resolvers = {};
    return Object.assign(resolvers, { promise: new Promise((resolve, reject) => Object.assign(resolvers, { resolve, reject })) });
  },
  "Promise.try": (/** @type {Function} */ callback, /** @type {unknown[]} */ ...args) => new Promise((resolve) => resolve(callback(...args))),
};

/** @param {string[]} paths */
module.exports = function define(paths) {
  for (const path of paths) {
    const names = path.split(".");
    const name = String(names.pop());
    const owner = names.reduce((object, key) => Reflect.get(object, key), /** @type {object} */ (globalThis));
    if (name in owner) continue;
    const value = implemented[path] ?? (name === "subtle" ? require("./missing_global.cjs")(path) : () => host.lacks(`${path} ${host.notSupported}`));
    Object.defineProperty(owner, name, { value, writable: true, configurable: true });
  }
};
