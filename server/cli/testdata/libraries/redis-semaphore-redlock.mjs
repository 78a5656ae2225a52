import Redis from "ioredis";
import { RedlockMutex } from "redis-semaphore";
import { work } from "lockstep";

const clients = process.env.REDIS_URLS.split(",").map((url) => new Redis(url));
const mutex = new RedlockMutex(clients, "till");
await mutex.acquire();
await work();
await mutex.release();
await Promise.all(clients.map((client) => client.quit()));
