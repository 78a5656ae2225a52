const Redis = require("ioredis");
const Redlock = require("redlock");
const { work } = require("lockstep");

const clients = process.env.REDIS_URLS.split(",").map((url) => new Redis(url));
const redlock = new Redlock(clients, { retryCount: 50 });
redlock
  .lock("till", 10000)
  .then((lock) => work().then(() => lock.unlock().catch(console.log)))
  .then(() => redlock.quit());
