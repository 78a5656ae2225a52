import { randomUUID } from "node:crypto";
import { createClient } from "redis";
import { nextFence, sleep, work } from "lockstep";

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
    const fence = await nextFence();
    return await work({ fence });
  } finally {
    await client.eval(RELEASE, { keys: [key], arguments: [token] });
  }
}

for (let attempt = 1; !(await addLine()); attempt++) {
  if (attempt === 5) throw new Error("the report rejected 5 attempts");
}
await client.quit();

// This solution handles only the faults of its exercise. For
// production, start from the lesson's sample, which states its limits.
