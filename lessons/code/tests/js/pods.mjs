// Test support that runs a request handler on real Redis, in several pods
// that share a stand-in for the simulator's table.

import { register } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";

import { Redis } from "ioredis";
import { createClient } from "redis";

register("./pod-hooks.mjs", import.meta.url);

const url = process.env.REDIS_URL;
if (!url) throw new Error("REDIS_URL is not set; run this through go test");

/** @type {Pod[]} */
const registry = [];
Reflect.set(globalThis, Symbol.for("pods"), registry);

/** The table behind `db`. A query takes effect after `queryMs`. */
class Table {
  /** @type {Map<string, {value: unknown, version: number}>} */
  rows = new Map();
  /** @type {unknown[]} The values that `insert` applied, in order. */
  effects = [];
  /** @type {Set<string>} */
  uniqueIds = new Set();
  queries = 0;

  /**
   * @param {Record<string, unknown>} rows
   * @param {number} queryMs
   */
  constructor(rows, queryMs) {
    for (const [key, value] of Object.entries(rows)) this.rows.set(key, { value, version: 1 });
    this.queryMs = queryMs;
  }

  async #query() {
    this.queries++;
    await sleep(this.queryMs);
  }

  /** @param {string} key */
  async get(key) {
    await this.#query();
    return structuredClone(this.rows.get(String(key)) ?? null);
  }

  /**
   * @param {string} key
   * @param {unknown} value
   * @param {{ifVersion?: number}} [options]
   */
  async set(key, value, { ifVersion } = {}) {
    await this.#query();
    const version = this.rows.get(String(key))?.version ?? 0;
    if (ifVersion !== undefined && ifVersion !== version) return null;
    const row = { value, version: version + 1 };
    this.rows.set(String(key), structuredClone(row));
    return row;
  }

  /**
   * @param {unknown} value
   * @param {{unique?: unknown}} [options]
   */
  async insert(value, { unique } = {}) {
    await this.#query();
    if (unique !== undefined) {
      if (this.uniqueIds.has(String(unique))) return false;
      this.uniqueIds.add(String(unique));
    }
    this.effects.push(value);
    return true;
  }
}

/** One copy of the program, with its own module state and connections. */
class Pod {
  /** @type {(() => void)[]} */
  #closers = [];
  /** @type {Map<string, () => Promise<void>>} */
  #pauses = new Map();
  #crashed = false;
  #requests = 0;
  /** @type {{handle(request: object): Promise<unknown>} | undefined} */
  module;

  /**
   * @param {string} id
   * @param {Table} table
   */
  constructor(id, table) {
    this.lockstep = {
      id,
      db: this.#intercept(table, "db."),
      sleep: (/** @type {number} */ ms) => this.#deliver("sleep", sleep(ms)),
    };
    // Whatever address the program names, it reaches only the test's server.
    this.createClient = (options = {}) => this.#track(createClient({ ...options, url, socket: {} }));
    const connect = () => this.#track(new Redis(String(url)));
    this.Redis = function () {
      return connect();
    };
  }

  /** @param {any} client */
  #track(client) {
    client.on("error", () => {});
    this.#closers.push(() => (client.destroy ? client.isOpen && client.destroy() : client.disconnect()));
    return this.#intercept(client, "");
  }

  /**
   * Routes the results of an object's methods through #deliver.
   * @param {any} object
   * @param {string} prefix
   * @returns {any}
   */
  #intercept(object, prefix) {
    const proxy = new Proxy(object, {
      get: (target, key) => {
        const member = target[key];
        if (typeof member !== "function") return member;
        return (/** @type {unknown[]} */ ...args) => {
          if (this.#crashed) return new Promise(() => {});
          const result = member.apply(target, args);
          const own = (/** @type {unknown} */ value) => (value === target ? proxy : value);
          if (result instanceof Promise) return this.#deliver(prefix + String(key), result).then(own);
          if (key === "duplicate") return this.#track(result);
          return key === "multi" || key === "pipeline" ? this.#intercept(result, prefix) : own(result);
        };
      },
    });
    return proxy;
  }

  /**
   * Holds a result back while the pod is paused, and forever once it has crashed.
   * @param {string} name
   * @param {Promise<unknown>} result
   */
  async #deliver(name, result) {
    await result.catch(() => {});
    const pause = this.#pauses.get(name);
    this.#pauses.delete(name);
    await pause?.();
    return this.#crashed ? new Promise(() => {}) : result;
  }

  /**
   * Calls the program's handler.
   * @param {string} op
   * @param {string} [key]
   * @param {unknown} [value]
   */
  handle(op, key = "", value = undefined) {
    return this.module?.handle({ id: ++this.#requests, op, key, value });
  }

  /**
   * Holds back the next result of a method, such as "db.get" or "incr". The
   * promise resolves at that moment, to a function that lets the pod continue.
   * @param {string} name
   * @returns {Promise<() => void>}
   */
  pauseAfter(name) {
    return new Promise((paused) => {
      this.#pauses.set(name, () => new Promise((resume) => paused(() => resume())));
    });
  }

  /** Closes the pod's connections. None of its calls returns afterwards. */
  crash() {
    this.#crashed = true;
    for (const close of this.#closers.splice(0)) close();
  }
}

/**
 * Empties Redis and starts the pods A, B and so on. They stop when the test ends.
 * @param {import("node:test").TestContext} t
 * @param {string} file relative to lessons/code
 * @param {{pods?: number, rows?: Record<string, unknown>, queryMs?: number}} [options]
 */
export async function startPods(t, file, { pods: count = 2, rows = {}, queryMs = 5 } = {}) {
  const redis = await createClient({ url }).connect();
  t.after(() => redis.destroy());
  await redis.flushAll();
  const table = new Table(rows, queryMs);
  /** @param {string} id */
  const startPod = async (id) => {
    const pod = new Pod(id, table);
    t.after(() => pod.crash());
    pod.module = await import(`${new URL(`../../${file}`, import.meta.url)}?pod=${registry.push(pod) - 1}`);
    return pod;
  };
  const pods = [];
  for (const id of "ABCDEFGHIJKLMNOPQRSTUVWXYZ".slice(0, count)) pods.push(await startPod(id));
  return { pods, table, redis, startPod };
}
