import { createClient } from "redis";
import { createRedlock, NodeRedisAdapter } from "redlock-universal";
import { work } from "lockstep";

const clients = await Promise.all(process.env.REDIS_URLS.split(",").map((url) => createClient({ url }).connect()));
const redlock = createRedlock({ adapters: clients.map((client) => new NodeRedisAdapter(client)), key: "till", ttl: 10000, retryAttempts: 50 });
const handle = await redlock.acquire();
await work();
await redlock.release(handle);
await Promise.all(clients.map((client) => client.close()));
