import Redis from "ioredis";
import Redlock from "redlock@4"; // "redlock" in your own project
import { work } from "lockstep";

// This uses the default options, so calls can wait while Redis is frozen or down.
// If the lock is lost, work() goes on.
const clients = String(process.env.REDIS_URLS).split(",").map((url) => new Redis(url));
const redlock = new Redlock(clients);
try {
  const lock = await redlock.lock("lock:invoice-42", 5000);
  try {
    await work();
  } finally {
    await lock.unlock().catch(console.error);
  }
} finally {
  await redlock.quit();
}
