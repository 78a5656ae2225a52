import { randomUUID } from "node:crypto";
import { RELEASE } from "./release-script.mjs";

/**
 * Makes one attempt. Returns the lease, or null if the lock is held.
 * @param {Pick<import("redis").RedisClientType, "set" | "eval">} client
 * @param {string} key
 * @param {number} ttl In milliseconds.
 */
export async function tryLock(client, key, ttl) {
  if (!Number.isInteger(ttl) || ttl < 1) {
    throw new Error("ttl must be a positive integer");
  }
  const token = randomUUID();
  const expiresAt = performance.now() + ttl; // counted from before SET
  try {
    const reply = await client.set(key, token, { NX: true, PX: ttl });
    return reply === "OK" ? { key, token, ttl, expiresAt } : null;
  } catch (err) {
    // The SET may still run, so queue a release behind it.
    const args = { keys: [key], arguments: [token] };
    await client.eval(RELEASE, args).catch(() => {});
    throw err;
  }
}
