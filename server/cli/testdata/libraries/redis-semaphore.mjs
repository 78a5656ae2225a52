import Redis from "ioredis";
import { Mutex } from "redis-semaphore";
import { work } from "lockstep";

const redis = new Redis(process.env.REDIS_URL);
const mutex = new Mutex(redis, "till");
await mutex.acquire();
try {
  await work();
} finally {
  await mutex.release();
}
await redis.quit();
