// scenario: first-lock
import { redis, withLock } from "../../using-a-library/mutex.mjs";
import * as job from "lockstep";

await withLock("invoice-42", async (signal) => {
  job.enter();
  try {
    const status = await job.read();
    await job.wait();
    signal.throwIfAborted();
    if (status === "unpaid") await job.write();
  } finally {
    job.leave();
  }
}).catch(console.error);
redis.disconnect();
