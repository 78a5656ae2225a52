const Redis = require("ioredis");
const { createLock } = require("ioredis-lock");
const { work } = require("lockstep");

const redis = new Redis(process.env.REDIS_URL);
const lock = createLock(redis, { timeout: 10000, retries: 50, delay: 100 });
lock
  .acquire("till")
  .then(() => work())
  .then(() => lock.release().catch(console.log))
  .then(() => redis.quit());
