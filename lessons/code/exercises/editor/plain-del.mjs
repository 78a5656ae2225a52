// Every client runs this file as its own process.
import { randomUUID } from "node:crypto";
import Redis from "ioredis";
import { sleep, work } from "lockstep";

const redis = new Redis();
redis.on("error", console.error);
const key = "lock:stock-7";
const token = randomUUID();

while (!(await redis.set(key, token, "PX", 10000, "NX"))) {
  await sleep(300);
}
console.log("acquired");
await work();

// The bug: DEL does not check that the key still holds our token.
await redis.del(key);
redis.disconnect();
