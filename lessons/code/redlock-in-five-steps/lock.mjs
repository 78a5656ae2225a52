// part setup

import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { createClient } from "redis";

const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
else
  return 0
end`;

// end

// part nodes

// If your TLS hosts require SNI, set socket.servername.
// Limit (failover): a node that vanishes without closing its connection
// can lose its vote until you restart the process.
// So can a node that is demoted. Give the nodes no replicas.
export async function connect(urls) {
  const nodes = urls.map((url) =>
    createClient({
      url,
      // Fail fast instead of queueing commands for a dead node.
      disableOfflineQueue: true,
      // Without a limit, a frozen node fills the heap.
      commandsQueueMaxLength: 10_000,
    }).on("error", (err) => console.warn(err.message)),
  );
  // A node that is down keeps reconnecting in the background.
  await onEveryNode(nodes, 2000, (node) => node.connect());
  return nodes;
}

// Calls all nodes in parallel. An error or a timeout yields null.
async function onEveryNode(nodes, timeout, command) {
  let timer;
  const timedOut = new Promise((resolve) => {
    timer = setTimeout(() => resolve(null), timeout);
  });
  const replies = nodes.map((node) =>
    Promise.race([command(node).catch(() => null), timedOut]),
  );
  return Promise.all(replies).finally(() => clearTimeout(timer));
}

// end

// part lock

// Makes one attempt. Returns { token, validity }, or null.
// A node that fails, or needs more than timeout ms, counts as busy.
export async function acquire(nodes, key, ttl, timeout = 50) {
  if (!(ttl >= 1)) throw new Error("ttl must be at least 1 ms");
  const token = randomUUID();
  const quorum = Math.floor(nodes.length / 2) + 1;

  const start = performance.now(); // monotonic, unlike Date.now()
  const replies = await onEveryNode(nodes, timeout, (node) =>
    node.set(key, token, { NX: true, PX: ttl }),
  );
  const elapsed = performance.now() - start;

  const votes = replies.filter((reply) => reply === "OK").length;
  const drift = ttl * 0.01 + 2;
  const validity = ttl - elapsed - drift;
  if (votes >= quorum && validity > 0) return { token, validity };

  await deleteKeys(nodes, key, token, timeout);
  return null;
}

// end

// part release

export async function release(nodes, key, token, timeout = 50) {
  const deleted = await deleteKeys(nodes, key, token, timeout);
  if (deleted <= nodes.length / 2) {
    console.warn("lock expired or release failed");
  }
}

// Tries every node: a lost reply may hide a key that was set.
async function deleteKeys(nodes, key, token, timeout) {
  const replies = await onEveryNode(nodes, timeout, (node) =>
    node.eval(RELEASE, { keys: [key], arguments: [token] }),
  );
  return replies.filter((reply) => reply === 1).length;
}

// end

// part usage

// After a restart, an eviction or a clock jump, a node can vote twice.
// Limit (closed connection, lost reply, SIGTERM): the keys can stay
// until their TTL ends.
// Any other error, timeout or crash can have the same effect.
// Limit (slow work): nothing stops work that outlasts lock.validity.
const nodes = await connect(
  (process.env.REDIS_URLS ?? process.env.REDIS_URL)?.split(",") ??
    [7001, 7002, 7003, 7004, 7005].map((p) => `redis://localhost:${p}`),
);
const key = "lock:invoice-42";
let lock = await acquire(nodes, key, 10_000);
for (let retry = 0; !lock && retry < 10; retry++) {
  await sleep(200 + Math.random() * 100);
  lock = await acquire(nodes, key, 10_000);
}
try {
  if (!lock) throw new Error("lock not acquired");
  console.log("acquired"); // Do the work here.
} finally {
  if (lock) await release(nodes, key, lock.token);
  nodes.forEach((node) => node.destroy());
}

// end
