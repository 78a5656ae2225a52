// Generates callers of a lock, and runs each to see which of its calls the lock covers.
//
//   node callers.mjs FIRST_SEED COUNT
//
// prints a JSON list of { seed, source, calls }. Each call that ran has its lines (its own, then those
// of the calls of the helpers around it), and says whether it ever ran with the lock and without it.

const PRELUDE = `import Redis from 'ioredis';
import Redlock from 'redlock';
import { shop } from 'shop';
const redis = new Redis();
const RELEASE = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0";`;

const SET = "redis.set(key, token, 'PX', 30000, 'NX')";
const EVAL = 'redis.eval(RELEASE, 1, key, token)';
const TOKEN = 'const token = crypto.randomUUID();';
const REDLOCK = 'const redlock = new Redlock([redis], { retryCount: 0 });';

/** The locks that a caller acquires and releases. One without `refused` throws when it is refused. */
const PAIRS = [
  { local: [TOKEN], acquire: SET, refused: '!lock', release: EVAL },
  { local: [TOKEN], acquire: SET, refused: "lock !== 'OK'", release: EVAL },
  { local: [TOKEN, `const release = () => ${EVAL};`], acquire: SET, refused: '!lock', release: 'release()' },
  {
    local: [TOKEN, 'let released = false;', `async function release() { if (released) return; released = true; await ${EVAL}; }`],
    acquire: SET,
    refused: 'lock === null',
    release: 'release()',
  },
  {
    top: [
      `async function acquire(key) { ${TOKEN} return (await ${SET}) ? token : null; }`,
      `async function release(key, token) { await ${EVAL}; }`,
    ],
    acquire: 'acquire(key)',
    refused: '!lock',
    release: 'release(key, lock)',
  },
  { top: [REDLOCK], acquire: 'redlock.acquire([key], 30000)', release: 'lock.release()' },
];

const withLock = (refusal) => [
  'async function withLock(key, work) {',
  TOKEN,
  `if (!(await ${SET})) ${refusal};`,
  `try { return await work(); } finally { await ${EVAL}; }`,
  '}',
];

/** The locks that run a callback. */
const WRAPPERS = [
  { top: withLock("throw new Error('busy')"), call: 'withLock(key, ' },
  { top: withLock('return null'), call: 'withLock(key, ' },
  { top: [REDLOCK], call: 'redlock.using([key], 30000, ' },
];

/** Writes one caller. Each call of the shop has a name and a line of its own. */
class Writer {
  top = [];
  names = 0;
  helpersAround = new Map(); // by the name of a call
  earlyReleases = 0; // how many may still be written

  constructor(seed) {
    this.state = seed;
  }

  /** Returns a whole number below n, from a SplitMix32 sequence. */
  below(n) {
    this.state = (this.state + 0x9e3779b9) | 0;
    let z = Math.imul(this.state ^ (this.state >>> 16), 0x21f0aaad);
    z = Math.imul(z ^ (z >>> 15), 0x735a2d97);
    return ((z ^ (z >>> 15)) >>> 0) % n;
  }

  pick(items) {
    return items[this.below(items.length)];
  }

  service(at) {
    const name = `step${++this.names}x`;
    this.helpersAround.set(name, at.helpers);
    return `shop.${name}`;
  }

  call(at) {
    return `await ${this.service(at)}(id);`;
  }

  condition(at) {
    return this.pick([() => `await ${this.service(at)}(id)`, () => 'input.urgent', () => '!input.paid'])();
  }

  block(at, most = 2) {
    const inner = { ...at, depth: at.depth + 1 };
    return Array.from({ length: 1 + this.below(most) }, () => this.statement(inner)).flat();
  }

  statement(at) {
    if (at.release && this.earlyReleases > 0 && this.below(4) === 0) {
      this.earlyReleases--;
      return [`await ${at.release};`];
    }
    if (at.depth > 2 || this.below(2) === 0) return [this.call(at)];

    const callback = { ...at, inLoop: false, release: null };
    return this.pick([
      () => [`if (${this.condition(at)}) {`, ...this.block(at), '}'],
      () => [`if (${this.condition(at)}) {`, ...this.block(at), '} else {', ...this.block(at), '}'],
      () => [`if (${this.condition(at)}) {`, ...this.block(at), this.exit(at), '}'],
      () => ['for (const item of input.items) {', ...this.block({ ...at, inLoop: true }), '}'],
      () => ['try {', ...this.block(at), '} catch (error) {', ...this.block(at, 1), this.pick(['', 'throw error;']), '}'],
      () => ['try {', ...this.block(at), '} finally {', ...this.block(at, 1), '}'],
      () => this.helper(at),
      () => this.helper(at),
      () =>
        this.pick([
          () => [`${this.service(at)}(id);`],
          () => ['setTimeout(() => {', `${this.service(at)}(id);`, '}, 10);'],
          () => [`await Promise.all(input.items.map(${this.service(at)}));`],
          () => ['await Promise.all(input.items.map(async (item) => {', ...this.block(callback, 1), '}));'],
          () => [`await ${this.service(at)}(id).catch(async () => {`, this.call(at), '});'],
        ])(),
    ])();
  }

  exit(at) {
    return this.pick(['return;', 'return;', "throw new Error('invalid');", ...(at.inLoop ? ['break;', 'continue;'] : [])]);
  }

  /** Writes a function and its only call. One that is defined in place may release the lock. */
  helper(at) {
    const name = `helper${++this.names}x`;
    const inPlace = this.below(2) === 0;
    const body = this.block({ ...at, inLoop: false, helpers: [name, ...at.helpers], release: inPlace && at.release });
    const call = `await ${name}(id, input);`;
    if (inPlace) return [`const ${name} = async () => {`, ...body, '};', call];

    this.top.push(`async function ${name}(id, input) {`, ...body, '}');
    return [call];
  }

  maybe(write) {
    return this.below(2) === 0 ? write() : [];
  }

  pair(lock, at) {
    this.earlyReleases = this.below(2);
    const work = () => [this.call(at), ...this.block({ ...at, release: lock.release }, 3)];
    const guard = () => (lock.refused ? [`if (${lock.refused}) {`, ...this.maybe(() => [this.call(at)]), 'return;', '}'] : []);
    const handler = () => this.maybe(() => ['} catch (error) {', this.call(at), this.pick(['', 'throw error;'])]);
    const acquire = `lock = await ${lock.acquire};`;
    const release = `await ${lock.release};`;

    return this.pick([
      () => [`const ${acquire}`, ...guard(), 'try {', ...work(), ...handler(), '} finally {', release, '}'],
      () => ['let lock;', 'try {', acquire, ...guard(), ...work(), ...handler(), '} finally {', `if (lock) ${release}`, '}'],
      () => {
        this.earlyReleases = 0;
        const body = [this.call(at), ...this.maybe(() => [this.call(at)]), release, ...this.block(at)];
        return [`const ${acquire}`, ...guard(), 'try {', ...body, '} catch (error) {', release, 'throw error;', '}'];
      },
    ])();
  }

  wrapper(lock, at) {
    const section = [`await ${lock.call}async () => {`, this.call(at), ...this.block(at), '});'];
    return this.below(3) === 0 ? ['try {', ...section, '} catch (error) {', this.call(at), '}'] : section;
  }

  source() {
    const at = { depth: 0, helpers: [] };
    const lock = this.pick([...PAIRS, ...WRAPPERS]);
    const section = () => (lock.call ? this.wrapper(lock, at) : ['{', ...(lock.local ?? []), ...this.pair(lock, at), '}']);
    const around = () => this.maybe(() => this.block({ ...at, depth: 1 }, 1));

    const body = [...around(), ...section(), ...around(), ...(this.below(5) === 0 ? section() : [])];
    const caller = ['export async function handle(id, input) {', "const key = 'lock:' + id;", ...body, '}'];
    return [PRELUDE, ...(lock.top ?? []), ...this.top, ...caller].filter(Boolean).join('\n');
  }
}

/** Runs a caller once. `choose(n)` decides each branch, each refusal, and which one call throws. */
async function run(load, choose, observe) {
  let held = false;
  let hasThrown = false;
  const mayThrow = () => {
    if (hasThrown || choose(2) === 0) return;
    hasThrown = true;
    throw new Error('failed');
  };
  const acquire = async () => {
    mayThrow();
    if (held || choose(2) === 1) return null;
    held = true;
    return 'OK';
  };
  const release = async () => {
    held = false; // if it throws, only its reply was lost
    mayThrow();
  };

  class Redis {
    set = acquire;
    eval = release;
  }
  class Redlock {
    async acquire() {
      if (!(await acquire())) throw new Error('busy');
      return { release };
    }
    async using(keys, ttl, work) {
      await this.acquire();
      try {
        return await work();
      } finally {
        await release();
      }
    }
  }
  const service = (name) => async () => {
    observe(name, held);
    mayThrow();
    return load.tested.has(name) && choose(2) === 1;
  };

  const fields = {};
  const decide = (name) => (name === 'items' ? ['a', 'b'].slice(choose(3)) : choose(2) === 1);
  const input = new Proxy({}, { get: (_, name) => (fields[name] ??= decide(name)) });
  const shop = new Proxy({}, { get: (_, name) => service(name) });
  const timers = [];
  await load.handler(Redis, Redlock, shop, (callback) => timers.push(callback))('7', input).catch(() => {});

  await new Promise(setImmediate); // a failed Promise.all() leaves its other tasks running
  held = false;
  for (const callback of timers) callback();
}

/** A caller with more paths than this is left out, because its calls could not be observed on all of them. */
const MAX_RUNS = 20000;

/** Runs a caller with every sequence of choices, and returns what its calls saw, or null. */
async function observeAll(source) {
  const script = source.replace(/^import .*/gm, '').replace('export ', '');
  const load = {
    handler: new Function('Redis', 'Redlock', 'shop', 'setTimeout', `${script}\nreturn handle;`),
    tested: new Set(Array.from(source.matchAll(/if \(await shop\.(\w+)/g), (match) => match[1])),
  };
  const seen = new Map();
  const observe = (name, held) => seen.set(name, { ...seen.get(name), [held ? 'locked' : 'unlocked']: true });

  const pending = [[]];
  for (let runs = 0; pending.length > 0; runs++) {
    if (runs === MAX_RUNS) return null;
    const choices = pending.pop();
    let next = 0;
    const choose = (n) => {
      if (next === choices.length) {
        for (let other = 1; other < n; other++) pending.push([...choices, other]);
        choices.push(0);
      }
      return choices[next++];
    };
    await run(load, choose, observe);
  }
  return seen;
}

process.on('unhandledRejection', () => {}); // a call without await throws too

const [first, count] = process.argv.slice(2).map(Number);
const callers = [];
for (let seed = first; callers.length < count; seed++) {
  const writer = new Writer(seed);
  const source = writer.source();
  const seen = await observeAll(source);
  if (!seen) continue;

  const lineOf = (text) => source.split('\n').findIndex((line) => line.includes(text)) + 1;
  const calls = Array.from(seen, ([name, saw]) => ({
    lines: [lineOf(`shop.${name}`), ...writer.helpersAround.get(name).map((helper) => lineOf(`await ${helper}(`))],
    ...saw,
  }));
  callers.push({ seed, source, calls });
}
console.log(JSON.stringify(callers));
