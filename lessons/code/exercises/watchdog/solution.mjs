import { randomUUID } from "node:crypto";
import { createClient } from "redis";
import { sleep, work } from "lockstep";

const client = createClient().on("error", console.error);
await client.connect();
const key = "lock:report";
const token = randomUUID();
const ttl = 3000;

const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`;

/**
 * @param {Pick<import("redis").RedisClientType, "eval">} client
 * @param {string} key
 * @param {string} token
 */
async function release(client, key, token) {
  const args = { keys: [key], arguments: [token] };
  const deleted = await client.eval(RELEASE, args);
  if (!deleted) console.warn("lock expired before release");
}

while (!(await client.set(key, token, { NX: true, PX: ttl }))) {
  await sleep(300);
}

const RENEW = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("pexpire", KEYS[1], ${ttl})
end
return 0`;
const timer = setInterval(() => {
  client
    .eval(RENEW, { keys: [key], arguments: [token] })
    .catch(console.error);
}, 1000);
try {
  await work();
} finally {
  clearInterval(timer);
  await release(client, key, token);
}
await client.quit();

// This solution handles only the faults of its exercise. For
// production, start from the lesson's sample, which states its limits.
