import { randomUUID } from "node:crypto";
import { createClient } from "redis";
import { sleep, work } from "lockstep";

const client = createClient().on("error", console.error);
await client.connect();
const key = "lock:report";

const RELEASE = `
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`;

// Returns whether the report accepted the line.
async function addLine() {
  const token = randomUUID(); // the owner token
  while (!(await client.set(key, token, { NX: true, PX: 5000 }))) {
    await sleep(300);
  }
  try {
    // TODO: import nextFence from "lockstep". Get a fencing
    // token with it, and pass that to work.
    return await work();
  } finally {
    await client.eval(RELEASE, { keys: [key], arguments: [token] });
  }
}

// TODO: start again after a rejection.
await addLine();
await client.quit();
