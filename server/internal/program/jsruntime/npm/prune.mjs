// Deletes the installed files that programs never load, because the binary embeds this
// whole folder. Licenses stay for the third-party notices. No file is changed.
import { readdirSync, rmSync, statSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";

const keep = [
  /(^|\/)licen[cs]e[^/]*$/i,
  /^\.package-lock\.json$/,
  /^@sesamecare-oss\/redlock\/build\/\w+\.js$/,
  /^debug\/src\/common\.js$/,
  /^ms\/index\.js$/,
  /^nanoid\/(non-secure\/|url-alphabet\/)?index\.cjs$/,
  /^redis-semaphore\/lib\/.*\.js$/,
  /^redlock\/dist\/cjs\/index\.js$/,
  /^redlock4\/redlock\.js$/,
  /^simple-redis-mutex\/dist\/index\.js$/,
  /^uuid\/dist\/cjs\/\w+\.js$/,
];

const root = fileURLToPath(new URL("node_modules", import.meta.url));
rmSync(path.join(root, ".bin"), { recursive: true, force: true });
for (const name of readdirSync(root, { recursive: true, encoding: "utf8" })) {
  const file = path.join(root, name);
  if (statSync(file).isFile() && !keep.some((pattern) => pattern.test(name.replaceAll(path.sep, "/")))) rmSync(file);
}
