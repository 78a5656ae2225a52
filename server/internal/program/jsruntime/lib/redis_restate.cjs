// Rewrites the options of SET in the style that each client expects, keeping the user's values.

const TIMED = ["EX", "PX", "EXAT", "PXAT"];
const FLAGS = ["NX", "XX", "KEEPTTL", "GET"];

/**
 * Reads options in any style: a list of words, or an object with names in any case.
 * @param {unknown[]} given @returns {Map<string, string>} The value of a flag is "".
 */
function parse(given) {
  /** @type {Map<string, string>} */
  const options = new Map();
  /** @param {unknown} word @param {unknown} value */
  function add(word, value) {
    const name = typeof word === "string" ? word.toUpperCase() : "";
    if (FLAGS.includes(name)) options.set(name, "");
    else if (TIMED.includes(name) && !TIMED.some((other) => options.has(other))) {
      options.set(name, (typeof value === "number" || typeof value === "string") && Number(value) > 0 ? String(value) : "ttl");
    }
  }
  /** @param {any} object */
  function addObject(object) {
    for (const [name, value] of Object.entries(object)) {
      if (name === "expiration" && value && typeof value === "object") addObject(value);
      else if (name === "type" || name === "condition" || name === "expiration") add(value, object.value);
      else if (value) add(name, value);
    }
  }
  given.flat().forEach((item, i, items) => (item && typeof item === "object" ? addObject(item) : add(item, items[i + 1])));
  return options;
}

/**
 * Returns a correct call of set, or undefined if given has no option of SET.
 * @param {"node-redis" | "ioredis" | "upstash"} client @param {unknown[]} given
 */
function restateSet(client, given) {
  const options = [...parse(given)];
  if (options.length === 0) return undefined;
  /** @param {string} name */
  const spell = (name) => (client === "upstash" ? name.toLowerCase().replace("ttl", "Ttl") : name);
  if (client !== "ioredis") return `set(key, value, { ${options.map(([name, value]) => `${spell(name)}: ${value || true}`).join(", ")} })`;
  options.sort(([, a], [, b]) => Number(!a) - Number(!b)); // its type declarations put the TTL first
  return `set(key, value, ${options.map(([name, value]) => (value ? `'${name}', ${value}` : `'${name}'`)).join(", ")})`;
}

/** Returns a correct call of getEx with the same TTL. @param {"node-redis" | "node-redis 4" | "ioredis"} client @param {unknown[]} given */
function restateGetEx(client, given) {
  const [unit, ttl] = [...parse(given)].find(([, value]) => value) ?? ["PX", "ttl"];
  if (client === "node-redis 4") return `getEx(key, { ${unit}: ${ttl} })`;
  return client === "ioredis" ? `getex(key, '${unit}', ${ttl})` : `getEx(key, { type: '${unit}', value: ${ttl} })`;
}

module.exports = { restateGetEx, restateSet };
