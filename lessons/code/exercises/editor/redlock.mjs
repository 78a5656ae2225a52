// Every client runs this file as its own process.
import { randomUUID } from "node:crypto";
import Redis from "ioredis";
import { nodes, sleep, work } from "lockstep";

// A node that is unreachable must fail fast, and get no late commands.
const options = {
  lazyConnect: true,
  enableOfflineQueue: false,
  connectTimeout: 100,
  commandTimeout: 100,
};
const clients = nodes.map((host) =>
  new Redis({ host, ...options }).on("error", () => {}),
);
await Promise.allSettled(clients.map((client) => client.connect()));

const key = "lock:invoice-42";
const ttl = 10000;
const drift = ttl * 0.01 + 2;

const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`;

for (let done = false; !done; ) {
  const token = randomUUID();
  const start = performance.now();
  const replies = await Promise.all(
    clients.map((client) =>
      client.set(key, token, "PX", ttl, "NX").catch(() => null),
    ),
  );
  const votes = replies.filter((reply) => reply === "OK").length;
  const validity = ttl - (performance.now() - start) - drift;
  try {
    if (votes > clients.length / 2 && validity > 0) {
      console.log("acquired");
      await work();
      done = true;
    }
  } finally {
    await Promise.allSettled(
      clients.map((client) => client.eval(RELEASE, 1, key, token)),
    );
  }
  if (!done) await sleep(200 + Math.random() * 200);
}
for (const client of clients) client.disconnect();
