// POSIX paths.
const host = require("./host");

/** @param {string} path */
function normalize(path) {
  const absolute = path.startsWith("/");
  /** @type {string[]} */
  const parts = [];
  for (const part of path.split("/")) {
    if (part === ".." && parts.length > 0 && parts.at(-1) !== "..") parts.pop();
    else if (part !== "" && part !== "." && !(part === ".." && absolute)) parts.push(part);
  }
  const body = parts.join("/") || (absolute ? "" : ".");
  return (absolute ? "/" : "") + body + (body && path.endsWith("/") ? "/" : "");
}

/** @param {string} path */
const trimSlashes = (path) => path.replace(/(.)\/+$/, "$1");

/** @param {string} path */
function basename(path, suffix = "") {
  const name = trimSlashes(path).replace(/.*\//, "");
  return suffix && name !== suffix && name.endsWith(suffix) ? name.slice(0, -suffix.length) : name;
}

module.exports = {
  basename,
  delimiter: ":",
  dirname: (path = "") => trimSlashes(trimSlashes(path).replace(/[^/]*$/, "")) || ".",
  extname: (path = "") => /(?!^\.\.$).(\.[^.]*)$/.exec(basename(path))?.[1] ?? "",
  isAbsolute: (path = "") => path.startsWith("/"),
  join: (/** @type {string[]} */ ...parts) => normalize(parts.filter(Boolean).join("/")),
  normalize,
  resolve: (/** @type {string[]} */ ...parts) => trimSlashes(normalize(parts.reduce((all, part) => (part.startsWith("/") ? part : `${all}/${part}`), host.cwd))),
  sep: "/",
};
