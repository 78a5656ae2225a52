// The connection behind a node-redis 5.9 client: its queue, reconnects and subscriptions.
const host = require("./host");
const { SILENT, Socket, unsupported } = require("./socket.cjs");
const errors = require("./redis_errors.cjs");

/** @typedef {import("./socket.cjs").Command} Command */
/** @typedef {{timeout?: number, abortSignal?: AbortSignal, line?: number, background?: boolean}} CommandOptions */

/** @param {number} retries @param {unknown} cause */
function defaultStrategy(retries, cause) {
  return cause instanceof errors.SocketTimeoutError ? false : Math.min(2 ** retries * 50, 2000) + Math.floor(Math.random() * 200);
}

/** @param {Command} command */
const isForeground = (command) => !command.background;

/** @param {unknown} arg */
const isUnencodable = (arg) => typeof arg !== "string" && !(arg instanceof Uint8Array);

/** Rejects what the real encoder rejects, such as a number. @param {unknown[]} args */
function checkTypes(args) {
  const index = args.findIndex(isUnencodable);
  if (index >= 0) throw new TypeError(`"arguments[${index}]" must be of type "string | Buffer", got ${typeof args[index]} instead.`);
  return /** @type {Command["args"]} */ ([...args]);
}

class Connection {
  isOpen = false;
  isReady = false;
  /** Whether the connection keeps the process running. */
  referenced = true;
  /** The database to select after connecting. @type {unknown} */
  database;
  /** The socket on which WATCH was sent. @type {Socket | undefined} */
  watching;
  #node;
  #options;
  #emit;
  /** @type {Socket | undefined} */
  #socket;
  /** @type {Command[]} */
  #offline = [];
  /** Listeners by prefix and channel, once the client has used Pub/Sub. @type {Record<string, Map<string, Set<Function>>> | undefined} */
  #subscriptions;
  #connecting = false;
  #pingTimer = 0;
  /** @type {Promise<unknown>} */
  #lastReply = Promise.resolve();

  /** @param {any} options @param {(event: string, value?: unknown) => void} emit */
  constructor(options, emit) {
    this.#options = options;
    this.#emit = emit;
    this.database = options.database || 0;
    this.#node = host.resolve(options.socket?.path || options.socket?.host || "localhost", options.socket?.port ?? 6379, false);
    host.keepAlive(() => this.referenced && (this.#queued > 0 || (this.isOpen && (this.#connecting || this.isPubSubActive))));
  }

  get #queued() {
    return this.#offline.length + (this.#socket?.pending.filter(isForeground).length ?? 0);
  }

  get isPubSubActive() {
    return this.#subscriptions !== undefined && this.#subscriptions[""].size + this.#subscriptions.P.size > 0;
  }

  /** @param {string} prefix "P" for patterns, or "". */
  #channels(prefix) {
    this.#subscriptions ??= { "": new Map(), P: new Map() };
    return this.#subscriptions[prefix];
  }

  async connect() {
    if (this.isOpen) throw new Error("Socket already opened");
    this.isOpen = this.#connecting = true;
    try {
      await this.#connectWithRetries();
    } finally {
      this.#connecting = false;
    }
  }

  async #connectWithRetries() {
    for (let retries = 0; this.isOpen; retries++) {
      const error = await this.#dial();
      if (!error) return this.#ready();
      const delay = this.#retryDelay(retries, error);
      if (typeof delay !== "number") throw delay;
      this.#fail(error);
      await new Promise((resolve) => host.setTimer(() => resolve(null), Math.max(delay, 1), false));
      this.#emit("reconnecting");
    }
  }

  /** Connects and selects the database. @returns {Promise<Error | void>} */
  #dial() {
    const { connectTimeout, socketTimeout } = this.#options.socket ?? {};
    return new Promise((resolve) => {
      /** @param {unknown} reply */
      const selected = (reply) => {
        if (reply instanceof Error) this.#socket?.close();
        resolve(reply instanceof Error ? reply : undefined);
      };
      this.#socket = new Socket(this.#node, {
        connectTimeout: connectTimeout ?? 5000,
        idleTimeout: socketTimeout,
        ReplyError: errors.SimpleError,
        onConnect: () => {
          this.#emit("connect");
          if (this.database === 0) resolve();
          else this.#socket?.write({ args: ["SELECT", String(this.database)], line: host.line(), settle: selected });
        },
        onPush: (push) => {
          const [channel, message] = push.slice(-2);
          const listeners = this.#channels(push[0] === "pmessage" ? "P" : "").get(push[1]);
          for (const listener of listeners ?? []) listener(message, channel);
        },
        onClose: (error) => {
          /** @type {Error} */
          let cause = error;
          if (error.code === SILENT) cause = new errors.SocketTimeoutError(socketTimeout);
          else if (error.code === "ECONNRESET" && error.syscall === "read") cause = new errors.SocketClosedUnexpectedlyError();
          else if (error.code === "ETIMEDOUT" && !this.isReady) cause = new errors.ConnectionTimeoutError();
          if (this.isReady) this.#lost(cause);
          else resolve(cause);
        },
      });
    });
  }

  #ready() {
    this.isReady = true;
    for (const [prefix, channels] of Object.entries(this.#subscriptions ?? {})) {
      if (channels.size > 0) this.send([`${prefix}SUBSCRIBE`, ...channels.keys()]).catch(() => {});
    }
    for (const command of this.#offline.splice(0)) this.#socket?.write(command);
    this.#emit("ready");
    this.#schedulePing();
  }

  #schedulePing() {
    if (!this.#options.pingInterval || !this.isReady) return;
    const ping = () => {
      if (!this.isOpen || !this.isReady) return;
      this.send(["PING"], { background: true })
        .then((reply) => this.#emit("ping-interval", reply), (error) => this.#emit("error", error))
        .finally(() => this.#schedulePing());
    };
    host.clearTimer(this.#pingTimer);
    this.#pingTimer = host.setTimer(ping, this.#options.pingInterval, false);
  }

  /** @param {Error} error */
  #lost(error) {
    this.isReady = false;
    this.#fail(error);
    if (!this.isOpen || typeof this.#retryDelay(0, error) !== "number") return;
    this.#emit("reconnecting");
    this.#connectWithRetries().catch(() => {}); // already emitted as an error event
  }

  /** @param {number} retries @param {Error} cause @returns {number | Error} */
  #retryDelay(retries, cause) {
    const strategy = this.#options.socket?.reconnectStrategy ?? defaultStrategy;
    let delay;
    try {
      delay = strategy === false || typeof strategy === "number" ? strategy : strategy(retries, cause);
      if (delay !== false && typeof delay !== "number" && !(delay instanceof Error)) {
        throw new TypeError(`Reconnect strategy should return \`false | Error | number\`, got ${delay} instead`);
      }
    } catch (error) {
      this.#fail(/** @type {Error} */ (error));
      delay = defaultStrategy(retries, error);
    }
    if (typeof delay === "number") return delay;
    this.isOpen = false;
    this.#fail(cause);
    return delay ? new errors.ReconnectStrategyError(delay, cause) : cause;
  }

  /** Throws if there is no error listener, as in Node. @param {Error} error */
  #fail(error) {
    this.#emit("error", error);
    this.#rejectCommands(error);
  }

  /** Sent commands are never resent. Unsent ones survive while the client is open and has an offline queue. @param {Error} error */
  #rejectCommands(error) {
    const sent = this.#socket?.pending.splice(0) ?? [];
    const unsent = this.isOpen && !this.#options.disableOfflineQueue ? [] : this.#offline.splice(0);
    for (const command of [...sent, ...unsent]) command.settle(error);
  }

  /** @param {unknown[]} args @param {CommandOptions} options @returns {Promise<any>} */
  send(args, options = {}) {
    if (this.isOpen && !this.isReady && this.#options.disableOfflineQueue) return Promise.reject(new errors.ClientOfflineError());
    if (this.#options.RESP === 3 && this.isPubSubActive && !/SUBSCRIBE$|^PING$/i.test(String(args[0]))) {
      unsupported("A command on a subscribed connection with RESP: 3");
    }
    return this.#submit(args, options);
  }

  /** @param {unknown[]} args @param {CommandOptions} options @returns {Promise<any>} */
  #submit(args, options) {
    return new Promise((resolve, reject) => {
      if (!this.isOpen) throw new errors.ClientClosedError();
      const maxLength = this.#options.commandsQueueMaxLength;
      if (maxLength && this.#queued >= maxLength) throw new Error("The queue is full");
      if (options.abortSignal?.aborted) throw new errors.AbortError();
      const encoded = checkTypes(args);
      this.#lastReply = new Promise((settled) => {
        /** @param {unknown} reply */
        const settle = (reply) => settled(reply instanceof Error ? reject(reply) : resolve(reply));
        const command = { args: encoded, line: options.line ?? host.line(), settle, background: options.background };
        if (this.isReady) this.#socket?.write(command);
        else this.#enqueue(command, options);
      });
    });
  }

  /** Only unsent commands can time out or be aborted. @param {Command} command @param {CommandOptions} options */
  #enqueue(command, options) {
    this.#offline.push(command);
    /** @param {Error} error */
    const cancel = (error) => {
      const index = this.#offline.indexOf(command);
      if (index >= 0) this.#offline.splice(index, 1)[0].settle(error);
    };
    if (options.timeout) host.setTimer(() => cancel(new errors.TimeoutError()), options.timeout, false);
    options.abortSignal?.addEventListener("abort", () => cancel(new errors.AbortError()));
  }

  /** @param {unknown[]} keys @param {CommandOptions} options */
  async watch(keys, options) {
    const reply = await this.send(["WATCH", ...keys], options);
    this.watching ??= this.#socket;
    return reply;
  }

  /**
   * As in the real client, a batch ignores command options and disableOfflineQueue.
   * @param {unknown[][]} batch @param {boolean} atomic @param {number} [line] @returns {Promise<unknown[]>}
   */
  async sendBatch(batch, atomic, line) {
    if (!atomic) return Promise.all(batch.map((args) => this.#submit(args, { line })));
    const watching = this.watching;
    this.watching = undefined;
    if (this.isOpen && watching && watching !== this.#socket) throw new errors.WatchError("Client reconnected after WATCH");
    const replies = (await this.sendBatch([["MULTI"], ...batch, ["EXEC"]], false, line)).at(-1);
    if (!Array.isArray(replies)) throw new errors.WatchError();
    return replies;
  }

  /** @param {string} prefix @param {string[]} names @param {Function} listener */
  async subscribe(prefix, names, listener) {
    const channels = this.#channels(prefix);
    const added = names.filter((name) => !channels.has(name));
    if (added.length > 0) await this.#submit([`${prefix}SUBSCRIBE`, ...added], {});
    for (const name of names) channels.set(name, (channels.get(name) ?? new Set()).add(listener));
  }

  /** @param {string} prefix @param {string[]} names @param {Function} [listener] */
  async unsubscribe(prefix, names, listener) {
    const channels = this.#channels(prefix);
    if (listener) {
      for (const name of names) channels.get(name)?.delete(listener);
      names = names.filter((name) => !channels.get(name)?.size);
      if (names.length === 0) return;
    }
    await this.#submit([`${prefix}UNSUBSCRIBE`, ...names], {});
    for (const name of names.length > 0 ? names : channels.keys()) channels.delete(name);
  }

  async close() {
    this.#stopAccepting();
    await this.#lastReply;
    this.#end();
  }

  destroy() {
    this.#stopAccepting();
    this.#rejectCommands(new errors.DisconnectsClientError());
    this.#end();
  }

  #stopAccepting() {
    if (!this.isOpen) throw new errors.ClientClosedError();
    this.isOpen = false;
    host.clearTimer(this.#pingTimer);
  }

  #end() {
    this.isReady = false;
    this.#socket?.close();
    this.#emit("end");
  }
}

module.exports = { Connection };
