#!/usr/bin/env node
// Runs the binary from the package for this platform, which npm chose among the optional dependencies.
const { spawn } = require("node:child_process");
const { readFileSync } = require("node:fs");
const { constants } = require("node:os");
const path = require("node:path");

const { name, optionalDependencies } = JSON.parse(readFileSync(path.join(__dirname, "package.json"), "utf8"));
const platform = `${process.platform}-${process.arch}`;
const dependency = `${name}-${platform}`;

/** @param {string} message @returns {never} */
function fail(message) {
  console.error(`lockstep: ${message}`);
  process.exit(2);
}

function findBinary() {
  if (!(dependency in optionalDependencies)) fail(`${name} has no binary for ${platform}; build Lockstep from source`);
  try {
    return require.resolve(`${dependency}/bin/lockstep${process.platform === "win32" ? ".exe" : ""}`);
  } catch {
    return fail(`the package ${dependency} is not installed; install ${name} again on this platform, without --omit=optional`);
  }
}

const child = spawn(findBinary(), process.argv.slice(2), { stdio: "inherit" });
// A terminal sends SIGINT to both processes, so forwarding it would deliver it twice.
process.on("SIGINT", () => process.stdin.isTTY || child.kill("SIGINT"));
process.on("SIGTERM", () => child.kill("SIGTERM"));
child.on("error", (error) => fail(error.message));
child.on("exit", (status, signal) => {
  if (!signal) process.exit(status);
  // Node.js ignores some signals, such as SIGPIPE, and would then exit with 0.
  process.exitCode = 128 + constants.signals[signal];
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
});
