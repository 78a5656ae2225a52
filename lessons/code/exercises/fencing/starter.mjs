import { randomUUID } from "node:crypto";
import { createClient } from "redis";
import { sleep, work } from "lockstep";

const redis = createClient().on("error", console.error);
await redis.connect();
const key = "lock:{report}"; // {report} is a Redis Cluster hash tag
const token = randomUUID();

// TODO: get a fencing token and call work({ fence }).
while (!(await redis.set(key, token, { NX: true, PX: 5000 }))) {
  await sleep(300);
}
await work();

const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`;
await redis.eval(RELEASE, { keys: [key], arguments: [token] });
await redis.quit();
