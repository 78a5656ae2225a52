// Imitations of small packages that code around a lock commonly uses, by package name.
const host = require("./host");

/** @param {number} ms @param {AbortSignal} [signal] @returns {Promise<void>} */
const sleep = (ms, signal) => (signal ? require("./timers_promises.cjs").setTimeout(ms, undefined, { signal }) : new Promise((resolve) => setTimeout(resolve, ms)));

/** Refuses the options that an imitation would otherwise ignore. @param {string} name @param {object} others */
function noOthers(name, others) {
  for (const [key, value] of Object.entries(others)) if (value !== undefined) host.lacks(`the option ${key} of ${name} ${host.notSupported} unless the package is installed`);
}

/** The schedule of the retry package, on which p-retry and async-retry build. @param {string} name @param {Record<string, any>} options */
function schedule(name, { retries = 10, factor = 2, minTimeout = 1000, maxTimeout = Infinity, maxRetryTime = Infinity, randomize = false, forever = false, ...others }) {
  noOthers(name, others);
  const start = Date.now();
  return {
    left: (/** @type {number} */ attempt) => (forever ? Infinity : retries - attempt + 1),
    expired: () => Date.now() - start >= maxRetryTime,
    delay: (/** @type {number} */ attempt) => Math.min(Math.round((randomize ? Math.random() + 1 : 1) * Math.max(minTimeout, 1) * factor ** (attempt - 1)), maxTimeout),
  };
}

class AbortError extends Error {
  name = "AbortError";

  /** @param {string | Error} reason */
  constructor(reason) {
    super(reason instanceof Error ? reason.message : reason);
    this.originalError = reason instanceof Error ? reason : new Error(reason);
  }
}

/** @param {Function} operation @param {Record<string, any>} options */
async function pRetry(operation, { onFailedAttempt, shouldRetry, signal, ...options } = {}) {
  const plan = schedule("p-retry", options);
  for (let attemptNumber = 1; ; attemptNumber++) {
    signal?.throwIfAborted();
    try {
      return await operation(attemptNumber);
    } catch (error) {
      if (!(error instanceof Error)) throw new TypeError(`Non-error was thrown: "${error}". You should only throw errors.`, { cause: error });
      if (error instanceof AbortError) throw error.originalError;
      if (error instanceof TypeError) throw error;
      // Version 6 passes the error with these fields, and version 7 an object that has the error.
      const context = Object.assign(error, { attemptNumber, retriesLeft: plan.left(attemptNumber) });
      Object.defineProperty(context, "error", { value: error, configurable: true });
      await onFailedAttempt?.(context);
      if (context.retriesLeft <= 0 || plan.expired() || (shouldRetry && !(await shouldRetry(context)))) throw error;
      await sleep(plan.delay(attemptNumber), signal);
    }
  }
}

/** @param {Function} operation @param {Record<string, any>} options */
function asyncRetry(operation, { onRetry, ...options } = {}) {
  const plan = schedule("async-retry", { randomize: true, ...options });
  return new Promise((resolve, reject) => {
    const bail = (/** @type {unknown} */ error) => reject(error || new Error("Aborted"));
    /** @param {number} number */
    async function attempt(number) {
      try {
        resolve(await operation(bail, number));
      } catch (error) {
        if (Object(error).bail || plan.left(number) <= 0 || plan.expired()) return reject(error);
        setTimeout(attempt, plan.delay(number), number + 1);
        onRetry?.(error, number);
      }
    }
    attempt(1);
  });
}

/** @param {Function} operation @param {Record<string, any>} options */
async function backOff(operation, { numOfAttempts = 10, startingDelay = 100, timeMultiple = 2, maxDelay = Infinity, jitter, retry = () => true, delayFirstAttempt, ...others } = {}) {
  noOthers("exponential-backoff", { ...others, delayFirstAttempt: delayFirstAttempt || undefined });
  for (let attempt = 1; ; attempt++) {
    try {
      return await operation();
    } catch (error) {
      if (!(await retry(error, attempt)) || attempt >= numOfAttempts) throw error;
    }
    const ms = Math.min(startingDelay * timeMultiple ** (attempt - 1), maxDelay);
    await sleep(jitter === "full" ? Math.round(Math.random() * ms) : ms);
  }
}

/** @param {number} ms @param {{value?: unknown, signal?: AbortSignal}} [options] */
const delay = (ms, { value, signal } = {}) => sleep(ms, signal).then(() => value);

class TimeoutError extends Error {
  name = "TimeoutError";
}

/** @param {Promise<unknown>} promise @param {number | Record<string, any>} options @param {unknown} [fallback] */
function pTimeout(promise, options, fallback) {
  const { milliseconds, message, fallback: instead, ...others } = typeof options === "number" ? { milliseconds: options, message: undefined, fallback } : options;
  noOthers("p-timeout", others);
  const late = instead ?? message ?? `Promise timed out after ${milliseconds} milliseconds`;
  return new Promise((resolve, reject) => {
    const expire = async () => (typeof late === "function" ? late() : late === false ? undefined : Promise.reject(late instanceof Error ? late : new TimeoutError(late)));
    const timer = milliseconds === Infinity ? undefined : setTimeout(() => expire().then(resolve, reject), milliseconds);
    Promise.resolve(promise)
      .then(resolve, reject)
      .finally(() => clearTimeout(timer));
  });
}

/** Admits a number of holders at once, in order of arrival. */
class Permits {
  /** @type {Function[]} */
  #waiting = [];
  #free;

  /** @param {number} count */
  constructor(count) {
    this.#free = count;
  }
  async acquire() {
    if (this.#free-- <= 0) await new Promise((resolve) => this.#waiting.push(resolve));
    let held = true;
    return () => {
      if (held) this.release();
      held = false;
    };
  }
  release() {
    this.#free++;
    this.#waiting.shift()?.();
  }
  isLocked() {
    return this.#free <= 0;
  }
  /** @param {Function} callback */
  async runExclusive(callback) {
    const release = await this.acquire();
    try {
      return await callback();
    } finally {
      release();
    }
  }
}

class Mutex extends Permits {
  constructor() {
    super(1);
  }
  release() {
    if (this.isLocked()) super.release();
  }
  async waitForUnlock() {
    (await this.acquire())();
  }
  cancel() {
    host.lacks(`Mutex.cancel of async-mutex ${host.notSupported} unless the package is installed`);
  }
}

/** @param {number} concurrency */
function pLimit(concurrency) {
  const permits = new Permits(concurrency);
  return (/** @type {Function} */ task, /** @type {unknown[]} */ ...args) => permits.runExclusive(() => task(...args));
}

/** @param {string} alphabet @param {number} length */
const randomText = (alphabet, length) => Array.from({ length }, () => alphabet[Math.floor(Math.random() * alphabet.length)]).join("");

const CROCKFORD = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const BASE36 = "0123456789abcdefghijklmnopqrstuvwxyz";
const ulid = (time = Date.now()) => [...time.toString(32).padStart(10, "0")].map((digit) => CROCKFORD[parseInt(digit, 32)]).join("") + randomText(CROCKFORD, 16);
const createId = () => `c${randomText(BASE36, 23)}`;
const shortId = () => randomText(BASE36, 9);

module.exports = {
  "@paralleldrive/cuid2": { createId },
  "async-mutex": { Mutex },
  "async-retry": asyncRetry,
  cuid: () => `c${randomText(BASE36, 24)}`,
  delay,
  "exponential-backoff": { backOff },
  "p-limit": pLimit,
  "p-retry": Object.assign(pRetry, { AbortError }),
  "p-timeout": Object.assign(pTimeout, { TimeoutError }),
  shortid: Object.assign(shortId, { generate: shortId }),
  "sleep-promise": (/** @type {number} */ ms) => sleep(ms),
  ulid: { ulid },
  ulidx: { ulid },
};
