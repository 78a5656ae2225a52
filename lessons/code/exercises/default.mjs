// Every client runs this file as its own process.
import { randomUUID } from "node:crypto";
import { createClient } from "redis";
import { sleep, work } from "lockstep";

const redis = createClient().on("error", console.error);
await redis.connect();
const key = "lock:invoice-42";
const token = randomUUID();

// Try PX: 200, so that the lock expires during the work.
while (!(await redis.set(key, token, { NX: true, PX: 5000 }))) {
  await sleep(300);
}
console.log("acquired");
await work(); // reads the invoice and charges it if unpaid

const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`;
if (!(await redis.eval(RELEASE, { keys: [key], arguments: [token] }))) {
  console.warn("lock expired before release");
}
await redis.quit();
