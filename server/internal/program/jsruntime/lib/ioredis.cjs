// The `ioredis` package. Queueing, reconnects and errors follow ioredis 5.9.
const host = require("./host");
const EventEmitter = require("./events.cjs");
const { Socket, parseURL, unsupported } = require("./socket.cjs");
const { names, encode, decode } = require("./ioredis_commands.cjs");

/** @typedef {{lua: string, sha: string, numberOfKeys?: number, loadedOn?: Socket}} Script */
/** @typedef {{started: boolean}} Batch */
/** @typedef {import("./socket.cjs").Command & {script?: Script, batch?: Batch}} Command */

const CLOSED = "Connection is closed.";
const defaults = {
  host: "localhost",
  port: 6379,
  connectTimeout: 10_000,
  retryStrategy: (times = 0) => Math.min(times * 50, 2000),
  sentinelRetryStrategy: (times = 0) => Math.min(times * 10, 1000),
  maxRetriesPerRequest: 20,
  enableOfflineQueue: true,
  autoResubscribe: true,
  autoResendUnfulfilledCommands: true,
};

class ReplyError extends Error {
  name = "ReplyError";
}

/** @param {any[]} args A port, a host or URL, and options, in any order. */
function parseOptions(args) {
  /** @type {Record<string, any>} */
  const options = { ...defaults };
  for (const arg of args.toReversed()) {
    if (typeof arg === "number" || (typeof arg === "string" && /^\d+$/.test(arg))) options.port = Number(arg);
    else if (typeof arg === "string") Object.assign(options, parseURL(arg));
    else for (const key in arg) if (arg[key] !== undefined) options[key] = arg[key];
  }
  if (Number(options.db)) unsupported("A database other than 0");
  if (options.role === "slave") unsupported('The role "slave"');
  for (const name of ["failoverDetector", "socketTimeout", "blockingTimeout", "stringNumbers", "monitor"]) {
    if (options[name]) unsupported(`The ${name} option`);
  }
  if (options.sentinels && !options.name) throw new Error("Requires the name of master.");
  return options;
}

/** @template T @param {Promise<T>} promise @param {Function} [callback] */
function withCallback(promise, callback) {
  if (callback) promise.then((value) => void callback(null, value), (error) => void callback(error));
  return promise;
}

/** @param {object} target @param {string} name */
function addMethod(target, name) {
  Reflect.set(target, name, /** @this {Redis | Pipeline} @param {...unknown} args */ function (...args) {
    return this.call(name, ...args);
  });
}

class Commands extends EventEmitter {}
for (const name of names) addMethod(Commands.prototype, name);

class Redis extends Commands {
  status = "wait";
  /** @type {Map<string, Script>} */
  #scripts = new Map();
  /** @type {Socket | undefined} */
  #socket;
  /** @type {Command[]} */
  #offline = [];
  /** Commands that had no reply when the connection closed. @type {Command[]} */
  #unfulfilled = [];
  /** @type {Record<string, Set<string>>} */
  #subscriptions = { subscribe: new Set(), psubscribe: new Set() };
  /** The node, or the sentinels that know it. @type {string[]} */
  #addresses;
  /** Settles the connection attempt in progress. @type {((error?: Error) => void) | undefined} */
  #attempt;
  /** @type {Command | undefined} */
  #quit;
  #retries = 0;
  #retryTimer = 0;
  #closing = false;
  #unsettled = 0;

  /** @param {...unknown} args */
  constructor(...args) {
    super();
    const options = (this.options = parseOptions(args));
    /** @type {{host?: string, port?: number}[]} */
    const addresses = options.sentinels ?? [options];
    this.#addresses = addresses.map((address) => host.resolve(address.host ?? "localhost", address.port ?? 26379, !!options.sentinels));
    for (const [name, definition] of Object.entries(options.scripts ?? {})) this.defineCommand(name, definition);
    host.keepAlive(() => this.status !== "end" && (this.#unsettled > 0 || this.#subscribed || this.status.endsWith("connecting")));
    if (!options.lazyConnect) this.#connectInBackground();
  }

  get #subscribed() {
    return this.#subscriptions.subscribe.size + this.#subscriptions.psubscribe.size > 0;
  }

  /** @param {string} status @param {number} [delay] */
  #setStatus(status, delay) {
    this.status = status;
    queueMicrotask(() => this.emit(status, delay));
  }

  /** @param {Error} error */
  #report(error) {
    if (this.#closing) return;
    if (this.listenerCount("error") > 0) this.emit("error", error);
    else host.log("error", `[ioredis] Unhandled error event: ${error}`);
  }

  #connectInBackground() {
    this.connect().catch(() => {}); // reported as an error event
  }

  /** @param {Function} [callback] */
  connect(callback) {
    const connected = new Promise((resolve, reject) => {
      if (this.status === "connecting" || this.status === "ready") throw new Error("Redis is already connecting/connected");
      this.#closing = false;
      this.#attempt = (error) => (error ? reject(error) : resolve(undefined));
      this.#setStatus("connecting");
      if (this.options.sentinels) this.#discover();
      else this.#dial(this.#addresses[0]);
    });
    return withCallback(connected, callback);
  }

  async #discover() {
    const attempt = this.#attempt;
    try {
      const primary = await require("./ioredis_sentinel.cjs").findPrimary(this.#addresses, this.options, (error) => {
        this.#report(error);
        return attempt === this.#attempt;
      });
      if (attempt === this.#attempt) this.#dial(primary);
    } catch (error) {
      if (attempt !== this.#attempt) return;
      this.#flush(/** @type {Error} */ (error));
      this.#report(/** @type {Error} */ (error));
      this.disconnect();
    }
  }

  /** @param {string} node */
  #dial(node) {
    this.#socket = new Socket(node, {
      connectTimeout: this.options.connectTimeout,
      ReplyError,
      onConnect: () => this.#ready(),
      onPush: ([type, ...message]) => this.emit(type, ...message),
      onClose: (error) => {
        if (error.code !== "ECONNRESET") this.#report(error);
        this.#closed();
      },
    });
  }

  #ready() {
    this.#setStatus("connect");
    this.#setStatus("ready");
    this.#retries = 0;
    for (const [name, channels] of Object.entries(this.#subscriptions)) {
      if (!this.options.autoResubscribe) channels.clear();
      if (channels.size > 0) this.call(name, ...channels).catch((error) => this.#report(error));
    }
    for (const command of [...this.#unfulfilled.splice(0), ...this.#offline.splice(0)]) this.#write(command);
    this.#attempt?.();
  }

  #closed() {
    if (this.status === "end") return;
    host.clearTimer(this.#retryTimer);
    this.#socket?.close();
    this.#setStatus("close");
    this.#attempt?.(new Error(CLOSED));
    this.#attempt = undefined;
    const { retryStrategy, maxRetriesPerRequest: max, autoResendUnfulfilledCommands: resend } = this.options;
    const delay = this.#closing || typeof retryStrategy !== "function" ? null : retryStrategy(++this.#retries);
    if (typeof delay !== "number") {
      this.#setStatus("end");
      return this.#flush(new Error(CLOSED));
    }
    this.#setStatus("reconnecting", delay);
    this.#retryTimer = host.setTimer(() => this.#connectInBackground(), Math.max(delay, 1), false);
    if (typeof max === "number" && max >= 0 && this.#retries % (max + 1) === 0) {
      const message = `Reached the max retries per request limit (which is ${max}). Refer to "maxRetriesPerRequest" option for details.`;
      this.#flush(Object.assign(new Error(message), { name: "MaxRetriesPerRequestError" }));
    }
    for (const command of /** @type {Command[]} */ (this.#socket?.pending.splice(0) ?? [])) {
      if (command.batch?.started) command.settle(Object.assign(new Error("Command aborted due to connection close"), { name: "AbortError" }));
      else if (resend) this.#unfulfilled.push(command);
    }
  }

  /** @param {Error} error */
  #flush(error) {
    const sent = this.#socket?.pending.splice(0) ?? [];
    for (const command of [...this.#offline.splice(0), ...this.#unfulfilled.splice(0), ...sent]) command.settle(error);
  }

  disconnect(reconnect = false) {
    this.#closing = !reconnect;
    // The real client only closes its side, so it still reads the replies in flight.
    if (!reconnect && this.#socket?.pending.length) {
      this.#retryTimer = host.setTimer(() => this.#closed(), this.options.disconnectTimeout ?? 2000, false);
    } else this.#closed();
  }

  /** @param {string} name @param {...unknown} args */
  call(name, ...args) {
    return this._command(name, args);
  }

  /** @param {string} method @param {any[]} given @param {Batch} [batch] @returns {Promise<any>} */
  _command(method, given, batch) {
    const callback = typeof given.at(-1) === "function" ? given.pop() : undefined;
    const script = this.#scripts.get(method);
    const name = script ? "evalsha" : method.toLowerCase();
    const args = encode(name, script ? [script.sha, script.numberOfKeys ?? [], ...given] : given, this.options.keyPrefix);
    const result = new Promise((resolve, reject) => {
      let settled = false;
      /** @param {unknown} reply */
      const settle = (reply) => {
        if (batch) batch.started = true;
        if (reply instanceof ReplyError && this.#recover(command, reply)) return;
        if (!settled) this.#unsettled--;
        settled = true;
        host.clearTimer(timer);
        if (reply instanceof Error) reject(reply);
        else resolve(decode(name, reply));
        if (name.endsWith("subscribe") && !(reply instanceof Error)) this.#trackSubscription(args);
        if (this.#closing) this.#closeIfDrained();
      };
      const command = { args, line: host.line(), settle, script, batch };
      // A command that times out stays queued, and may still run later.
      const timeout = this.options.commandTimeout;
      const timer = typeof timeout === "number" ? host.setTimer(() => settle(new Error("Command timed out")), timeout, false) : 0;
      this.#unsettled++;
      this.#submit(command);
    });
    return withCallback(result, callback);
  }

  /** @param {Command} command */
  #submit(command) {
    const name = command.args[0];
    if (this.status === "wait") this.#connectInBackground();
    if (this.#closing || this.status === "end") command.settle(new Error(CLOSED));
    else if (this.#subscribed && !/subscribe$|^ping$|^quit$/.test(name)) {
      command.settle(new Error("Connection in subscriber mode, only subscriber commands may be used"));
    } else if (this.status === "ready") this.#write(command);
    else if (!this.options.enableOfflineQueue) command.settle(new Error("Stream isn't writeable and enableOfflineQueue options is false"));
    else if (name === "quit" && this.#offline.length === 0) this.#write(command);
    else this.#offline.push(command);
  }

  /** @param {Command} command */
  #write(command) {
    const { args, script } = command;
    if (this.#closing) return command.settle(new Error(CLOSED));
    if (args[0] === "quit") {
      this.#quit = command;
      this.#closing = true;
      return this.#closeIfDrained();
    }
    if (script) {
      args.splice(0, 2, ...(script.loadedOn === this.#socket ? ["evalsha", script.sha] : ["eval", script.lua]));
      script.loadedOn = this.#socket;
    }
    this.#socket?.write(command);
  }

  #closeIfDrained() {
    if (this.#socket?.pending.length) return;
    const quit = this.#quit;
    this.#quit = undefined;
    quit?.settle("OK");
    this.#closed();
  }

  /** Returns whether the command was sent again. @param {Command} command @param {Error} error */
  #recover(command, error) {
    if (command.script && command.args[0] === "evalsha" && error.message.includes("NOSCRIPT")) {
      command.script.loadedOn = undefined;
    } else {
      const action = this.options.reconnectOnError?.(error);
      if (action) this.disconnect(true);
      if (action !== 2) return false;
    }
    this.#submit(command);
    return true;
  }

  /** @param {string[]} args */
  #trackSubscription([name, ...listed]) {
    const channels = this.#subscriptions[name.replace("un", "")];
    if (listed.length === 0) channels.clear();
    for (const channel of listed) channels[name.includes("un") ? "delete" : "add"](channel);
  }

  /** @param {string} name @param {{lua: string, numberOfKeys?: number}} definition */
  defineCommand(name, { lua, numberOfKeys }) {
    const sha = String(require("./crypto.cjs").createHash("sha1").update(lua).digest("hex"));
    this.#scripts.set(name, { lua, sha, numberOfKeys });
    addMethod(this, name);
  }

  /** @param {[string, ...unknown[]][]} commands */
  pipeline(commands = []) {
    return this.#newPipeline(commands, false);
  }
  /** @param {[string, ...unknown[]][] | {pipeline?: boolean}} commands */
  multi(commands = []) {
    if (Array.isArray(commands)) return this.#newPipeline(commands, true);
    return commands.pipeline === false ? this.call("multi") : this.#newPipeline([], true);
  }
  /** @param {[string, ...unknown[]][]} commands @param {boolean} atomic */
  #newPipeline(commands, atomic) {
    const pipeline = new Pipeline(this, atomic);
    for (const name of this.#scripts.keys()) addMethod(pipeline, name);
    for (const command of commands) pipeline.call(...command);
    return pipeline;
  }
  duplicate(overrides = {}) {
    return new Redis({ ...this.options, ...overrides });
  }

  static Redis = Redis;
  static default = Redis;
  static ReplyError = ReplyError;
  /** @param {...unknown} args */
  static createClient = (...args) => new Redis(...args);
}

class Pipeline extends Commands {
  /** @type {[string, unknown[]][]} */
  #queue = [];
  #redis;
  #atomic;

  /** @param {Redis} redis @param {boolean} atomic */
  constructor(redis, atomic) {
    super();
    this.#redis = redis;
    this.#atomic = atomic;
  }
  get length() {
    return this.#queue.length;
  }
  /** @param {string} name @param {...unknown} args */
  call(name, ...args) {
    this.#queue.push([name, args]);
    return this;
  }
  /** @param {Function} [callback] */
  exec(callback) {
    return withCallback(this.#atomic ? this.#transaction() : this.#send(this.#queue), callback);
  }
  /** @param {[string, unknown[]][]} commands @returns {Promise<any[][]>} */
  #send(commands) {
    const batch = { started: false };
    return Promise.all(commands.map(([name, args]) => this.#redis._command(name, args, batch).then((reply) => [null, reply], (error) => [error])));
  }
  async #transaction() {
    const queued = await this.#send([["multi", []], ...this.#queue, ["exec", []]]);
    const [error, results] = /** @type {[Error | null, unknown[][] | null]} */ (queued.pop());
    if (error) throw Object.assign(error, { previousErrors: queued.map(([failure]) => failure).filter(Boolean) });
    return results && results.map(([failure, reply], i) => (failure ? [failure] : [null, decode(this.#queue[i][0], reply)]));
  }
}

module.exports = Redis;
