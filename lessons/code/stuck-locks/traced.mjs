// Holds a lock whose token and log lines identify the holder.

// part setup

import { randomUUID } from "node:crypto";
import { hostname } from "node:os";
import { connect } from "../shared/ioredis.mjs";
import { RELEASE } from "../shared/release-script.mjs";

export const redis = connect();

// end

// part lock

/**
 * Returns false, without working, if the lock is held.
 * @param {string} key
 * @param {number} ttl In milliseconds.
 * @param {() => Promise<unknown>} work
 */
export async function withLock(key, ttl, work) {
  // The prefix is for people. The random part keeps it unique.
  const token = `${hostname()}:${process.pid}:${randomUUID()}`;
  const start = performance.now();
  const holder = await setOrGet(key, token, ttl);
  if (holder !== token) {
    console.info("lock is busy", { key, holder });
    return false;
  }
  console.info("lock acquired", { key, token });
  try {
    await work();
    return true;
  } finally {
    const heldMs = Math.round(performance.now() - start);
    await release({ key, token, heldMs });
  }
}

// end

/**
 * Sets the key unless it exists, and returns its holder. Needs Redis 7.
 * @param {string} key
 * @param {string} token
 * @param {number} ttl
 */
async function setOrGet(key, token, ttl) {
  try {
    // node-redis would ignore "PX" and "NX", and admit every caller.
    const holder = await redis.set(key, token, "PX", ttl, "NX", "GET");
    return holder ?? token;
  } catch (err) {
    // The SET may still run, so queue a release behind it.
    await redis.eval(RELEASE, 1, key, token).catch(() => {});
    throw err;
  }
}

/** @param {{key: string, token: string, heldMs: number}} lock */
async function release(lock) {
  try {
    const deleted = await redis.eval(RELEASE, 1, lock.key, lock.token);
    if (deleted) console.info("lock released", lock);
    else console.error("lock lost", lock); // alert on this
  } catch (err) {
    console.warn("release failed", lock, String(err));
  }
}
