// Prevents a cache stampede with a lock that fails open.

// part setup

import { randomUUID } from "node:crypto";
import { connect } from "../shared/ioredis.mjs";
import { RELEASE } from "../shared/release-script.mjs";

// Fail fast. By default, commands wait for Redis to come back.
export const client = connect({ maxRetriesPerRequest: 0 });

// end

// part rebuild

// Returns the stale copy if another worker is rebuilding.
export async function refresh(client, name, stale, rebuild) {
  const key = `lock:${name}`;
  const token = randomUUID();
  try {
    // node-redis would ignore "PX" and "NX", and admit every caller.
    const acquired = await client.set(key, token, "PX", 30_000, "NX");
    // ioredis resends after a lost reply, so the key may be our own.
    if (!acquired && (await client.get(key)) !== token) return stale;
  } catch {
    // Redis is unavailable. The lock only saves work, so continue.
  }
  try {
    return await rebuild();
  } finally {
    await client.eval(RELEASE, 1, key, token).then((deleted) => {
      if (!deleted) console.warn("lock expired before release");
    }, console.error);
  }
}

// end
