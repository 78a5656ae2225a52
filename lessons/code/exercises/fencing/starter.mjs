import { randomUUID } from "node:crypto";
import { createClient } from "redis";
import { sleep, work } from "lockstep";

const client = createClient().on("error", console.error);
await client.connect();
const LOCK = "lock:{report}"; // {report} is a Redis Cluster hash tag
const COUNTER = "fence:{report}";
const owner = randomUUID(); // the owner token
const ttl = 5000;

// TODO: get a fencing token and call work({ fence }).
while (!(await client.set(LOCK, owner, { NX: true, PX: ttl }))) {
  await sleep(300);
}
await work();

const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`;
await client.eval(RELEASE, { keys: [LOCK], arguments: [owner] });
await client.quit();
