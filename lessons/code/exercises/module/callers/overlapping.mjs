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
  if (job.id === "A") {
    // Redis falls silent at 12 s, under two calls. Other checks judge a lock that aborts neither.
    await job.sleep(11_500 - performance.now());
    let aborted = 0;
    for (const name of ["report", "other"]) {
      withLock(redis, name, async ({ signal }) => {
        signal.addEventListener("abort", () => aborted++);
        await job.sleep(10_000);
      }).catch(console.error);
    }
    await job.sleep(6000);
    if (aborted === 1) throw new Error("deadline shared");
  }
  process.exit(0); // other checks look for forgotten timers
}
