// The lessons' sketches behave as their text says, gaps included.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";

// Returns a lesson's JavaScript fences. They renew every 20 ms, and a key expires only when a test says so.
function sketchesOf(lesson) {
  const text = readFileSync(`../${lesson}.en.md`, "utf8");
  return [...text.matchAll(/```js\n(.*?)```/gs)].map(([, code]) =>
    code.replaceAll("3000", "20").replaceAll(/9000|10_000/g, "600_000"));
}

// Runs code in its own process, because some faults end it.
function run(code) {
  const input = `
    import { setTimeout as sleep } from "node:timers/promises";
    import { createClient } from "redis";
    import { calls, until } from "./servers.mjs";
    const admin = await createClient({ url: process.env.REDIS_URL }).connect();
    const send = (command) => admin.sendCommand(command.split(" "));
    for (const command of ["ACL SETUSER default +@all", "FLUSHALL", "CONFIG RESETSTAT"]) await send(command);
    const refuseScripts = () => send("ACL SETUSER default -@scripting");
    const expire = (key) => admin.pExpire(key, 0);
    ${code}
    console.log("keys:", await admin.dbSize());
    process.exit();`;
  const { stdout, stderr, status } = spawnSync(process.execPath, ["--input-type=module"], { input, encoding: "utf8", timeout: 60_000 });
  return `${stdout}exit ${status}\n${stderr}`;
}

const [timer] = sketchesOf("the-watchdog");
const [, renew] = readFileSync("the-watchdog/watchdog.mjs", "utf8").match(/\/\/ part renew(.*?)\/\/ end/s);

for (const [name, work, want] of [
  ["keeps renewing after an error",
    `await refuseScripts(); await until(() => warned); await send("ACL SETUSER default +@all");
     await send("CONFIG RESETSTAT"); await until(async () => (await calls(admin, "pexpire")) > 5)`, /^saved\nkeys: 0\nexit 0/],
  ["saves nothing once the key is gone", "await expire(key); await until(() => lost)", /^exit 1.*lock lost/s],
  ["misses an expiry while no renewal gets through", "await refuseScripts(); await expire(key); await until(() => warned)", /^saved/],
]) {
  test(`the first watchdog ${name}`, () => assert.match(run(`
    import { release } from "./shared/release.mjs";
    const client = admin, key = "lock:job-7", token = "ours";
    let warned = false;
    console.warn = () => { warned = true; };
    await client.set(key, token);
    async function buildReport() { ${work} }
    const save = () => console.log("saved");
    ${renew}
    ${timer}`), want));
}

const [plain, withSignal, checkAfter, checkFirst] = sketchesOf("using-a-library");
const renewing = plain.replace("retryInterval", "refreshInterval: 20, retryInterval");
const listening = (work) => plain
  .replace(/const mutex.*?\}\);/s, withSignal.replace("refreshInterval", "lockTimeout: 600_000, refreshInterval"))
  .replace("await charge(invoice);", work);
const loseKey = "await expire(key); await until(() => lost.signal.aborted)";

for (const [name, sketch, work, want] of [
  ["charges and releases", plain, "", /^charged\nkeys: 0\nexit 0/],
  ["throws if the lock stays busy", `await admin.set(key, "theirs"); ${plain.replace("2000", "200")}`, "", /^exit 1.*Acquire.*timeout/s],
  ["ends the process when the key is gone", renewing, "await expire(key); await sleep(50_000)", /^exit 1.*Lost mutex/s],
  ["charges if it checks the signal last", listening(checkAfter), loseKey, /^charged\nexit 1.*Lost mutex/s],
  ["stops if it checks the signal first", listening(checkFirst), loseKey, /^calculated\nexit 1.*Lost mutex/s],
  ["ends the process after an error, despite onLockLost", listening(checkFirst), "await refuseScripts(); await sleep(50_000)", /^exit 1.*NOPERM/s],
  ["reports nothing while a renewal has no reply", listening(checkFirst),
    "redis.stream.pause(); await expire(key); await sleep(100); redis.stream.resume()", /^calculated\ncharged/],
]) {
  test(`a plain Mutex ${name}`, () => assert.match(run(`
    const invoice = 42, key = "mutex:invoice-42";
    const debitIfUnpaid = () => console.log("charged");
    async function charge() { ${work}; debitIfUnpaid(); }
    async function calculate() { ${work}; console.log("calculated"); }
    ${sketch.replace("new Redis()", "new Redis(process.env.REDIS_URL)")}`), want));
}

const shutdown = sketchesOf("run-once").find((code) => code.includes("SIGTERM"));
const terminate = `process.kill(process.pid, "SIGTERM"); await until(() => stop.signal.aborted)`;

for (const [name, before, work, want] of [
  ["saves every page and releases", "", "", /^saved 1, locked: 1\nsaved 2, locked: 1\nkeys: 0\nexit 0/],
  ["releases after the write that SIGTERM interrupts", "", terminate, /^saved 1, locked: 1\nAbortError, keys: 0\nexit 1/],
  ["leaves its key to expire if Redis is gone", "", `client.destroy(); ${terminate}`, /^saved 1, locked: 1\nAbortError, keys: 1\nexit 1/],
  ["saves nothing without Redis", "client.destroy();", "", /^Error, keys: 0\nexit 1/],
]) {
  test(`the job with a SIGTERM handler ${name}`, () => assert.match(run(`
    import { release } from "./shared/release.mjs";
    import { tryLock } from "./shared/try-lock.mjs";
    const client = await admin.duplicate().connect(), pages = [1, 2];
    process.on("uncaughtException", async (err) => {
      console.log(err.name + ", keys:", await admin.dbSize());
      process.exit(1);
    });
    async function save(page) { ${work}; console.log("saved " + page + ", locked:", await admin.dbSize()); }
    ${before}
    ${shutdown}`), want));
}

const scheduled = sketchesOf("run-once").find((code) => code.includes("cron.schedule")).replaceAll(/^import .*/gm, "");
const [, claimTick] = readFileSync("run-once/once.mjs", "utf8").match(/\/\/ part tick(.*?)\/\/ end/s);

for (const [name, before, want] of [
  ["sends one digest from 5 s early to 55 s late", "", /^sent at -5000\nsent at 55000\nkeys: 2\nexit 0/],
  ["logs the error and sends nothing without Redis", "client.destroy();", /^keys: 0\nexit 0.*closed/s],
]) {
  test(`the scheduler's callback ${name}`, () => assert.match(run(`
    import { randomUUID } from "node:crypto";
    let fire, delay;
    const client = await admin.duplicate().connect(), cron = { schedule: (_, callback) => (fire = callback) };
    const sendDigest = () => console.log("sent at " + delay);
    Date.now = () => Date.UTC(2025, 0, 31, 9) + delay;
    ${claimTick}
    ${scheduled}
    ${before}
    for (delay of [-5000, 0, 3, 54_999, 55_000]) await fire();`), want));
}
