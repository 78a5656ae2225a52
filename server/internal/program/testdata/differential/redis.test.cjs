const assert = require("node:assert/strict");
const EventEmitter = require("node:events");
const { readFileSync } = require("node:fs");
const { test } = require("node:test");
const { createClient } = require("redis");
const commands = require("@redis/client/dist/lib/commands").default;
const encodeCommand = require("@redis/client/dist/lib/RESP/encoder").default;
const { compare } = require("./generate.cjs");
const { isPlayed, load, methodsOf, observe, wire } = require("./harness.cjs");

const real = createClient(); // never connects
real._self.sendCommand = async (args) => {
  encodeCommand(args);
  wire.sent.push(args);
  return wire.reply;
};

/** Returns the options that a command's source reads, and those of the commands that it imports. */
function optionsOf(method) {
  if (!commands[method]) return [];
  const file = Object.values(require.cache).find((module) => module.exports?.default === commands[method]);
  const files = [file, ...file.children.filter((child) => /\/[A-Z_]+\.js$/.test(child.id))];
  const source = files.map(({ id }) => readFileSync(id, "utf8")).join();
  return [...new Set([...source.matchAll(/options\??\.(\w+)|'(\w+)' in options/g)].map((match) => match[1] ?? match[2]))];
}

// These come from other versions of the package. TestClientsOfOtherVersions runs them.
const otherVersions = ["delEx", "DELEX", "executeIsolated"];

test("node-redis encodes and decodes every command as the real package does", async () => {
  const ours = await load("./redis.cjs").createClient().connect();
  const compared = new Set();
  for (const method of methodsOf(ours).filter((name) => !otherVersions.includes(name))) {
    assert.equal(typeof real[method], "function", `the real client has no ${method}`);
    if (!commands[method] && !/^(un)?watch$|^select$/i.test(method)) continue;
    if (compared.has(ours[method])) {
      const twin = methodsOf(ours).find((name) => ours[name] === ours[method]);
      assert.equal(commands[method], commands[twin], `${method} is not an alias of ${twin}`);
      continue;
    }
    await compare(ours, real, method, optionsOf(method));
    compared.add(ours[method]);
  }

  const pool = load("./redis.cjs").createClientPool();
  for (const object of [ours, ours.multi(), pool]) {
    const played = methodsOf(object).filter((method) => isPlayed(["redis.cjs", "redis_options.cjs"], method)).map((method) => object[method]);
    const uncovered = methodsOf(object).filter((method) => !compared.has(object[method]) && !played.includes(object[method]));
    assert.deepEqual(uncovered.filter((method) => !otherVersions.includes(method)), [], "call these in testdata/real");
  }
});

test("node-redis refuses the real methods that it lacks", () => {
  const ours = load("./redis.cjs").createClient();
  const supported = methodsOf(ours);
  const missing = methodsOf(real).filter((method) => !supported.includes(method) && !(method in EventEmitter.prototype) && method !== "Multi");
  assert.ok(missing.length > 400);
  for (const method of missing) assert.throws(() => ours[method](), { message: `The ${method} method of node-redis is not supported` });
});

test("node-redis rejects and drops what the real package does", async () => {
  const ours = await load("./redis.cjs").createClient().connect();
  for (const [method, args, sent] of [
    ["setNX", ["lock", 5], []],
    ["getSet", ["lock", 5], []],
    ["setEx", ["lock", 5, 5], []],
    ["lPush", ["queue", 5], []],
    ["publish", ["channel", 5], []],
    ["set", ["k", "v", { type: "PX", value: 5000 }], [["set", "k", "v"]]],
    ["setNX", ["k", "v", { PX: 5000 }], [["setnx", "k", "v"]]],
    ["unlink", ["a", "b"], [["unlink", "a"]]],
  ]) {
    for (const client of [real, ours]) assert.deepEqual((await observe(client, method, args)).sent, sent, method);
  }
});
