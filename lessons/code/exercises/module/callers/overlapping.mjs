// While A works on the report, its other requests start and finish under another name.
import { withLock } from "../solution.mjs";
{
  const { createClient } = await import("redis");
  const job = await import("lockstep");
  const redis = await createClient().on("error", console.error).connect();
  let finished = 0;
  const other = () => withLock(redis, "other", async () => {
    await job.sleep(500);
    finished++;
  });
  const others = job.id === "A" ? [other(), job.sleep(300).then(other)] : [];
  await job.sleep(100);
  await withLock(redis, "report", async ({ fence, signal }) => {
    if (finished > 0) throw new Error("calls blocked");
    await job.work({ fence });
    if (signal.aborted) throw new Error("calls interfered");
  });
  await Promise.all(others);
  process.exit(0); // other checks look for forgotten timers
}
