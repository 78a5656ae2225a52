// scenario: shared-report
// set: resources.report.guard=fencing
import { acquire, client, read, write } from "../../fencing/report.mjs";
import * as job from "lockstep";

let lock;
while (!(lock = await acquire(client, 2000))) await job.sleep(500);
const { fence } = lock;
console.log("fencing token", fence);

// Both stores check the token: Redis and the report in the picture.
job.enter({ fence });
try {
  await job.read();
  const body = await read(client, lock);
  if (job.id === "A") job.block(4000); // a GC pause past the TTL
  await job.write({ fence });
  await write(client, `${body}${job.id}\n`, lock);
} catch (err) {
  console.error(String(err));
}
job.leave();
await client.close();
