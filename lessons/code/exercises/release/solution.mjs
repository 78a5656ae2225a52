import { randomUUID } from "node:crypto";
import { createClient } from "redis";
import { sleep, work } from "lockstep";

const client = createClient().on("error", console.error);
await client.connect();
const key = "lock:report";
const token = randomUUID();

while (!(await client.set(key, token, { NX: true, PX: 5000 }))) {
  await sleep(300);
}
await work();

const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`;
if (!(await client.eval(RELEASE, { keys: [key], arguments: [token] }))) {
  console.warn("lock expired before release");
}
await client.quit();

// This solution handles only the faults of its exercise. For
// production, start from the lesson's sample, which states its limits.
