// Both clients pass their own ttl and wait. B finds the lock busy for longer than that.
import { withLock } from "../solution.mjs";
{
  const { createClient } = await import("redis");
  const job = await import("lockstep");
  const redis = await createClient().on("error", console.error).connect();
  let started = Infinity;
  /** @param {number} wait */
  const call = (wait) => withLock(redis, "report", ({ fence }) => {
    started = performance.now();
    return job.work({ fence });
  }, { ttl: 900, wait });
  const [first] = await Promise.allSettled([call(2000)]);
  const shouldHaveThrown = first.status === "fulfilled" && started > 6000;
  if (started === Infinity) await call(60_000);
  if (shouldHaveThrown) throw new Error("wait ignored");
  process.exit(0); // other checks look for forgotten timers
}
