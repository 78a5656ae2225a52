// scenario: shared-report
import { redis, withLock } from "../../stuck-locks/traced.mjs";
import * as job from "lockstep";

await withLock("lock:report", 10_000, () => job.work()).catch(console.error);
redis.disconnect();
