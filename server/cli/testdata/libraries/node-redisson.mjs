import { Redisson } from "node-redisson";
import { work } from "lockstep";

const { hostname, port } = new URL(process.env.REDIS_URL);
const redisson = new Redisson({ redis: { options: { host: hostname, port: Number(port) } }, lockWatchdogTimeout: 10000n });
const lock = redisson.getLock("till");
await lock.lock();
await work();
await lock.unlock();
