import Redis from "ioredis";
import { Redlock } from "@sesamecare-oss/redlock";
import { work } from "lockstep";

const clients = process.env.REDIS_URLS.split(",").map((url) => new Redis(url));
const redlock = new Redlock(clients, { retryCount: 50 });
await redlock.using(["till"], 10000, () => work());
await redlock.quit();
