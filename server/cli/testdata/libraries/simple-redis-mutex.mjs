import { createClient } from "redis";
import { lock } from "simple-redis-mutex";
import { work } from "lockstep";

const redis = await createClient({ url: process.env.REDIS_URL }).connect();
const release = await lock(redis, "till", { timeout: 10000 });
await work();
await release();
await redis.close();
