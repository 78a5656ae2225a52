import Redis from "ioredis";
import { Verrou } from "@verrou/core";
import { redisStore } from "@verrou/core/drivers/redis";
import { work } from "lockstep";

const redis = new Redis(process.env.REDIS_URL);
const verrou = new Verrou({ default: "redis", stores: { redis: { driver: redisStore({ connection: redis }) } } });
await verrou.createLock("till", "10s").run(() => work());
await redis.quit();
