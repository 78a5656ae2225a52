// Every client runs this file as its own process.
import { randomUUID } from "node:crypto";
import Redis from "ioredis";
import { sentinels, sleep, work } from "lockstep";

// The client asks Sentinel for the primary whenever it connects.
const redis = new Redis({
  name: "mymaster",
  sentinels: sentinels.map((host) => ({ host, port: 26379 })),
});
redis.on("error", console.error);
const key = "lock:stock-7";
const token = randomUUID();

while (!(await redis.set(key, token, "PX", 30000, "NX"))) {
  await sleep(300);
}
console.log("acquired");
await work();

const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`;
if (!(await redis.eval(RELEASE, 1, key, token))) {
  console.warn("lock lost before release");
}
redis.disconnect();
