import Redis from "ioredis";
import { Semaphore } from "redis-semaphore";
import { work } from "lockstep";

const redis = new Redis(process.env.REDIS_URL);
const semaphore = new Semaphore(redis, "till", 1);
await semaphore.acquire();
await work();
await semaphore.release();
await redis.quit();
