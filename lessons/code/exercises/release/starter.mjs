import { randomUUID } from "node:crypto";
import { createClient } from "redis";
import { sleep, work } from "lockstep";

const client = createClient().on("error", console.error);
await client.connect();
const key = "lock:report";
const token = randomUUID();

while (!(await client.set(key, token, { NX: true, PX: 5000 }))) {
  await sleep(300);
}
await work();

// TODO: delete the key only if it is still yours.
await client.del(key);
await client.quit();
