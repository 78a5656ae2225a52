// part setup

import { randomUUID } from "node:crypto";
import { createClient } from "redis";

// Connects to localhost:6379 if REDIS_URL is not set.
// The URL must follow the primary. Cluster needs createCluster(), and
// Sentinel needs createSentinel(), which can run a command twice.
// If your TLS host requires SNI, set socket.servername.
// Limit (full URL): if SELECT fails on a reconnect, queued commands run
// in database 0. Use that database, or set disableOfflineQueue.
// Limit (failover): if the connection to the old primary stays open,
// commands fail or hang until you restart the process.
// Any other connection that goes silent has the same effect.
// If the old primary stays writable, each server can have a holder.
export const client = createClient({ url: process.env.REDIS_URL });
client.on("error", console.error);
await withTimeout(client.connect(), 5000);

/**
 * node-redis can wait forever. A timed-out command may still run later.
 * It stays in memory, so a long freeze under load fills the heap.
 * @template T
 * @param {Promise<T>} promise
 * @returns {Promise<T>}
 */
function withTimeout(promise, ms = 1000) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(reject, ms, new Error("Redis timed out"));
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/** @typedef {typeof client} Client */

// end

// part tick

/**
 * Claims the tick that was scheduled for `due`. The key is never
 * released: it records that the tick is taken.
 * It expires after a day, and a replay then runs the tick again.
 * @param {Client} client
 * @param {string} job
 * @param {Date} due
 */
export async function claimTick(client, job, due) {
  if (isNaN(due.getTime())) throw new Error("due is not a valid time");
  const key = `cron:${job}:${due.getTime()}`;
  const token = randomUUID();
  const reply = client.set(key, token, { NX: true, PX: 86_400_000 });
  // The SET may have been applied, and only its reply lost.
  const isOurs = async () =>
    (await withTimeout(client.get(key))) === token;
  try {
    return (await withTimeout(reply)) !== null || (await isOurs());
  } catch (err) {
    if (await isOurs()) return true;
    throw err;
  }
}

// end

// part shutdown

// Needs the client from the previous sample, without its destroy().
const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`;

const RENEW = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("pexpire", KEYS[1], 30000)
end
return 0`;

/** @type {Map<AbortController, Promise<unknown>>} */
const jobs = new Map();
let stopping = false;

// A handler replaces the default action, so it has to exit by itself.
process.on("SIGTERM", async () => {
  stopping = true;
  // One job's error must not cut the cleanup of the others short.
  process.on("uncaughtException", (err) => console.error(err));
  process.stderr.on("error", () => {}); // or a closed pipe would loop
  for (const stop of jobs.keys()) stop.abort();
  await Promise.allSettled(jobs.values());
  process.exit(143); // Await your other shutdown steps before this.
});

/**
 * Runs work(signal) under the lock, unless it is held. SIGTERM or a
 * lost lock aborts the signal, and the work must then return.
 * A job that hangs keeps the lock; a long pause can still lose it.
 * So can a failover, restart, eviction or clock jump, and two jobs can
 * then overlap for up to 25 s, until the first job is canceled.
 * After SIGINT, a crash or an error, the key can stay for its TTL.
 * Limit (failover): the client can need a restart, as its setup says.
 * Limit (full URL): a failed SELECT can put the lock in database 0.
 * @param {Client} client
 * @param {string} key
 * @param {(signal: AbortSignal) => Promise<unknown>} work
 */
export async function runLocked(client, key, work) {
  // Yield, or a caller's loop would keep the other jobs from ending.
  if (stopping) return new Promise((resolve) => setImmediate(resolve));
  const token = randomUUID();
  const stop = new AbortController();
  /** @param {string} script */
  const run = (script) =>
    withTimeout(
      client.eval(script, { keys: [key], arguments: [token] }),
    ).catch(console.error);

  async function hold() {
    // Stop 5 s before the key expires, unless it has been renewed.
    let expiry = setTimeout(() => stop.abort(), 25_000);
    const watchdog = setInterval(async () => {
      const renewed = await run(RENEW);
      if (renewed === 0) stop.abort();
      if (renewed !== 1 || stop.signal.aborted) return;
      clearTimeout(expiry);
      expiry = setTimeout(() => stop.abort(), 25_000);
    }, 10_000);
    try {
      const reply = client.set(key, token, { NX: true, PX: 30_000 });
      if ((await withTimeout(reply)) && !stop.signal.aborted) {
        await work(stop.signal);
      }
    } finally {
      stop.abort();
      clearInterval(watchdog);
      clearTimeout(expiry);
      await run(RELEASE); // only now that the work has returned
    }
  }
  const job = hold().finally(() => jobs.delete(stop));
  jobs.set(stop, job);
  await job;
}

// end

// part usage

// If a failover, restart, eviction or clock jump loses the key, the
// tick can run twice.
// Limit (outage, failed work, lost reply, SIGTERM): the key stays, so
// nobody retries a claimed tick that did not finish. Alert on that.
// Limit (slow work): a run of over a minute overlaps the next one.

// The scheduler passes the tick, as in 2026-01-01T09:00:00Z. Without
// it, use the latest tick, which is right from 5 s early to 55 s late.
const latest = Math.floor((Date.now() + 5000) / 60_000) * 60_000;
const due = new Date(process.env.SCHEDULED_AT || latest);
if (await claimTick(client, "digest", due)) {
  console.log("acquired"); // Do the work here.
}
client.destroy(); // close() would wait for a frozen server

// end
