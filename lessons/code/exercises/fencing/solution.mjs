import { randomUUID } from "node:crypto";
import { createClient } from "redis";
import { sleep, work } from "lockstep";

const client = createClient().on("error", console.error);
await client.connect();
const LOCK = "lock:{report}"; // {report} is a Redis Cluster hash tag
const COUNTER = "fence:{report}";
const owner = randomUUID(); // the owner token
const ttl = 5000;

const ACQUIRE = `
if redis.call("set", KEYS[1], ARGV[1], "NX", "PX", ARGV[2]) then
  return redis.call("incr", KEYS[2])
end
return 0`;
const options = { keys: [LOCK, COUNTER], arguments: [owner, `${ttl}`] };
let fence;
while (!(fence = Number(await client.eval(ACQUIRE, options)))) {
  await sleep(300);
}
await work({ fence });

const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`;
if (!(await client.eval(RELEASE, { keys: [LOCK], arguments: [owner] }))) {
  console.warn("lock expired before release");
}
await client.quit();

// This solution handles only the faults of its exercise. For
// production, start from the lesson's sample, which states its limits.
