import { RELEASE } from "./release-script.mjs";

/**
 * Releases the lock if it is still ours. It logs a failure instead of
 * throwing, which would hide the result of the work.
 * @param {Pick<import("redis").RedisClientType, "eval">} client
 * @param {string} key
 * @param {string} token
 */
export async function release(client, key, token) {
  const args = { keys: [key], arguments: [token] };
  const deleted = await client.eval(RELEASE, args).catch(console.error);
  if (deleted === 0) console.warn("lock expired before release");
}
