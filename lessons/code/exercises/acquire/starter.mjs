import { randomUUID } from "node:crypto";
import { createClient } from "redis";
import { sleep, work } from "lockstep";

const client = createClient().on("error", console.error);
await client.connect();
const key = "lock:report";
const token = randomUUID();
const ttl = 5000;

// TODO: acquire atomically, and survive a crashed holder.
while (await client.get(key)) await sleep(300);
await client.set(key, token);

await work();

// Deletes the key only if it is still ours. The next lesson says why.
const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end`;
await client.eval(RELEASE, { keys: [key], arguments: [token] });
await client.quit();
