import { createClient } from "redis";
import redisLock from "redis-lock";
import { work } from "lockstep";

const redis = await createClient({ url: process.env.REDIS_URL }).connect();
const done = await redisLock(redis)("till", 10000);
await work();
await done();
await redis.close();
