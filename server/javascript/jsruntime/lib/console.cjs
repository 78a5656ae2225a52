const host = require("./host");

/** Node prints an error's stack. This prints its line in the program. @param {unknown} value */
function withLine(value) {
  const line = value instanceof Error && /program\.js:(\d+)/.exec(String(value.stack))?.[1];
  return line ? `${value}${host.assumedVersionHint(value)} (line ${line})` : value;
}

/** Most messages are one string, which needs no util module. @param {unknown[]} args */
function format(args) {
  return args.length === 1 && typeof args[0] === "string" ? args[0] : require("./util.cjs").format(...args.map(withLine));
}

/** @type {(level: string) => (...args: unknown[]) => void} */
const printer = (level) => (...args) => host.log(level, format(args));
const log = printer("log");
const error = printer("error");
const started = new Map();

module.exports = {
  log,
  info: log,
  debug: log,
  dir: log,
  table: log,
  group: log,
  groupEnd() {},
  warn: printer("warn"),
  error,
  trace: error,
  /** @param {unknown} ok @param {...unknown} args */
  assert(ok, ...args) {
    if (!ok) error("Assertion failed:", ...args);
  },
  time: (label = "default") => void started.set(label, host.now()),
  timeEnd: (label = "default") => log(`${label}: ${(host.now() - started.get(label)).toFixed(3)}ms`),
};
