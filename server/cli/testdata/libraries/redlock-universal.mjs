import Redis from "ioredis";
import { createLock, IoredisAdapter } from "redlock-universal";
import { work } from "lockstep";

const redis = new Redis(process.env.REDIS_URL);
const lock = createLock({ adapter: new IoredisAdapter(redis), key: "till", ttl: 10000, retryAttempts: 50 });
await lock.using(() => work());
await redis.quit();
