// Every client runs this file as its own process.
import { randomUUID } from "node:crypto";
import Redis from "ioredis";
import { sleep, work } from "lockstep";

const redis = new Redis().on("error", console.error);
const key = "sem:pdf";
const token = randomUUID();
const permits = 2;
const ttl = 5000;

// Each holder is a member of a sorted set, scored by its expiry time.
const ACQUIRE = `
local time = redis.call("time")
local now = time[1] * 1000 + math.floor(time[2] / 1000)
redis.call("zremrangebyscore", KEYS[1], "-inf", now)
if redis.call("zcard", KEYS[1]) >= tonumber(ARGV[2]) then
  return 0
end
redis.call("zadd", KEYS[1], now + ARGV[3], ARGV[1])
redis.call("pexpire", KEYS[1], ARGV[3])
return 1`;
while (!(await redis.eval(ACQUIRE, 1, key, token, permits, ttl))) {
  await sleep(300);
}
console.log("acquired");
try {
  await work();
} finally {
  await redis.zrem(key, token);
}
redis.disconnect();
