// A server that handles the errors of its call, and whose task stops as soon as the signal aborts.
import { withLock } from "../solution.mjs";
{
  const { createClient } = await import("redis");
  const job = await import("lockstep");
  const redis = await createClient().on("error", console.error).connect();
  if (job.id === "B") {
    // Arrive just after A's key expires, however seldom the lock retries.
    const ttls = await Promise.all((await redis.keys("*")).map((key) => redis.pTTL(key)));
    await job.sleep(Math.max(0, ...ttls.filter((ttl) => ttl <= 3000)) + 100);
  }
  withLock(redis, "report", async ({ fence, signal }) => {
    signal.throwIfAborted();
    const aborted = new Promise((resolve) => signal.addEventListener("abort", resolve));
    job.enter({ fence });
    try {
      await job.read();
      await Promise.race([job.wait(), aborted]);
      signal.throwIfAborted();
      await job.write({ fence });
    } finally {
      job.leave();
    }
  }).catch(console.error);
  await job.sleep(12_000);
  process.exit(0); // other checks look for forgotten timers
}
