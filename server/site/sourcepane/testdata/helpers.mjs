// The functions that the stepper's JavaScript calls without showing them. A test puts the run's
// settings before this file, and the listed code after it.
/* global settings, chargeInvoice */
import { createClient } from "redis";
import * as lockstep from "lockstep";

export const { randomUUID } = await import("node:crypto");
export const TTL = settings.ttl;

const DELETE_IF_OWNER = `
  if redis.call("get", KEYS[1]) == ARGV[1] then return redis.call("del", KEYS[1]) end
  return 0`;

export const nodes = lockstep.nodes.map((host) =>
  createClient({ url: `redis://${host}`, disableOfflineQueue: true }).on("error", () => {}),
);

// After a pause, timers fire before replies are read. Like the Go, this still counts a reply that came in time.
async function timeOut() {
  await lockstep.sleep(settings.nodeTimeout);
  await new Promise((resolve) => setImmediate(resolve));
  return null;
}

// A node that is down takes the whole timeout, as in the Go.
function withTimeout(request) {
  const timeout = timeOut();
  return Promise.race([request.catch(() => timeout), timeout]);
}

export function onEveryNode(command) {
  return Promise.all(nodes.map((node) => withTimeout(command(node))));
}

export async function nodeByNode(command) {
  const replies = [];
  for (const node of nodes) replies.push(await withTimeout(command(node)));
  return replies;
}

export function deleteIfOwner(node, key, owner) {
  leaveCriticalSection();
  return node.eval(DELETE_IF_OWNER, { keys: [key], arguments: [owner] });
}

export function marginForFastClocks(ttl) {
  return ttl * 0.01 + 2;
}

export function hasExpired(lock) {
  return performance.now() >= lock.expiresAt;
}

export function nextFencingToken() {
  return lockstep.nextFence();
}

let retries = 0;

export async function retryLater(id) {
  if (retries++ === settings.retries) return;
  await lockstep.sleep(settings.retryDelay);
  await chargeInvoice(id);
}

class Rejection extends Error {}

let inCriticalSection = false;

function leaveCriticalSection() {
  if (inCriticalSection) lockstep.leave();
  inCriticalSection = false;
}

// Each method also takes the time that the scenario gives to the work after it.
export const db = {
  async readStatus(_id, token) {
    lockstep.enter({ fence: token });
    inCriticalSection = true;
    const status = await lockstep.read();
    if (status === null) throw new Rejection();
    await lockstep.wait();
    return status;
  },

  async charge(_id, token) {
    if (!(await lockstep.write({ fence: token }))) throw new Rejection();
    await lockstep.wait();
  },
};

export async function main() {
  await Promise.all(nodes.map((node) => withTimeout(node.connect())));
  try {
    await chargeInvoice("invoice-42");
  } catch (error) {
    if (!(error instanceof Rejection)) throw error;
  }
  for (const node of nodes) if (node.isOpen) node.destroy();
}
