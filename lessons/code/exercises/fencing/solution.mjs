import { randomUUID } from "node:crypto";
import { createClient } from "redis";
import { sleep, work } from "lockstep";

const redis = createClient().on("error", console.error);
await redis.connect();
const key = "lock:{report}"; // {report} is a Redis Cluster hash tag
const token = randomUUID();

const ACQUIRE = `
if redis.call("set", KEYS[1], ARGV[1], "NX", "PX", 5000) then
  return redis.call("incr", KEYS[2])
end
return 0`;
const options = { keys: [key, "fence:{report}"], arguments: [token] };
let fence;
while (!(fence = Number(await redis.eval(ACQUIRE, options)))) {
  await sleep(300);
}
await work({ fence });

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
