import { randomUUID } from "node:crypto";
import { createClient } from "redis";
import { sleep, work } from "lockstep";

const redis = createClient().on("error", console.error);
await redis.connect();
const key = "lock:report";
const token = randomUUID();

while (!(await redis.set(key, token, { NX: true, PX: 3000 }))) {
  await sleep(300);
}

const RENEW = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("pexpire", KEYS[1], 3000)
end
return 0`;
const timer = setInterval(() => {
  redis
    .eval(RENEW, { keys: [key], arguments: [token] })
    .catch(console.error);
}, 1000);
try {
  await work();
} finally {
  clearInterval(timer);
}

const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`;
if (!(await redis.eval(RELEASE, { keys: [key], arguments: [token] }))) {
  console.warn("lock expired before release");
}
await redis.quit();

// This solution handles only the faults of its exercise. For
// production, start from the lesson's sample, which states its limits.
