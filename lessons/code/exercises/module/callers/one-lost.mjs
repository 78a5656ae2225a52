// Redis loses the key of A's first call, and a second call then locks another name.
import { withLock } from "../solution.mjs";
{
  const { createClient } = await import("redis");
  const job = await import("lockstep");
  const redis = await createClient().on("error", console.error).connect();
  if (job.id === "A") {
    /** @type {AbortSignal | undefined} */
    let lost;
    withLock(redis, "other", async ({ signal }) => {
      lost = signal;
      await redis.flushAll();
      await job.sleep(3000);
    }).catch(console.error);
    job.sleep(2600).then(() => {
      if (!lost?.aborted) throw new Error("loss ignored");
    });
    await job.sleep(200);
  }
  await withLock(redis, "report", async ({ fence, signal }) => {
    await job.work({ fence });
    if (signal.aborted) throw new Error("wrong call aborted");
  });
  process.exit(0); // other checks look for forgotten timers
}
