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
    // A task ends while a renewal awaits its reply.
    let onCommand = () => {};
    const watched = new Proxy(redis, {
      get(client, name) {
        const member = Reflect.get(client, name);
        if (typeof member !== "function") return member;
        return (/** @type {unknown[]} */ ...args) => {
          onCommand();
          return member.apply(client, args);
        };
      },
    });
    await withLock(watched, "other", () => new Promise((resolve) => {
      onCommand = () => resolve(null);
      setTimeout(onCommand, 3000);
    }));
    await job.sleep(100); // the release need not be awaited
    let lateCommands = 0;
    onCommand = () => { lateCommands++; };
    await job.sleep(3000);
    if (lateCommands > 0) throw new Error("renewal restarted");

    // A task throws before it returns a promise.
    await withLock(watched, "other", () => { throw new Error("the task failed"); }).catch(() => {});
    const overdue = setTimeout(() => { throw new Error("cleanup skipped"); }, 2500);
    await withLock(watched, "other", async () => clearTimeout(overdue));

    // Redis falls silent at 18 s, under two calls. Other checks judge a lock that aborts neither.
    await job.sleep(17_500 - performance.now());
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
