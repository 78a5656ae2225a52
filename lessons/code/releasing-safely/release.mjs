// part setup

import { randomUUID } from "node:crypto";
import { newClient } from "../shared/node-redis.mjs";

export const client = newClient();
await client.connect();

// end

// part release

const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
else
  return 0
end`;

// Returns false if the lock was not ours.
export async function release(
  client, key, token,
) {
  const deleted = await client.eval(RELEASE,
    { keys: [key], arguments: [token] });
  return deleted === 1;
}

// end

// part delex

// The same without a script. Requires Redis 8.4 or later.
export async function delex(client, key, token) {
  const command = ["DELEX", key, "IFEQ", token];
  return (await client.sendCommand(command)) === 1;
}

// end

// Returns the token, or null if the lock is held. ttl is in ms.
async function acquire(client, key, ttl) {
  if (!(ttl >= 1)) throw new Error("ttl must be at least 1 ms");
  const token = randomUUID();
  try {
    const reply = await client.set(key, token, { NX: true, PX: ttl });
    return reply === "OK" ? token : null;
  } catch (err) {
    // The SET may still run, so queue a release behind it.
    await release(client, key, token).catch(() => {});
    throw err;
  }
}

// part with-lock

// Returns false if the lock is held.
export async function withLock(client, key, ttl, work) {
  const token = await acquire(client, key, ttl);
  if (!token) return false;
  try {
    await work();
    return true;
  } finally {
    // Only log: throwing would hide the work's result.
    await release(client, key, token).then((ours) => {
      if (!ours) console.warn("lock expired before release");
    }, console.error);
  }
}

// end

// part usage

await withLock(client, "lock:stock-7", 10_000, async () => {
  console.log("acquired"); // Do the work here.
});
client.destroy();

// end
