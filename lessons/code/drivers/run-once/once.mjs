// scenario: cron-twice
import { claimTick, client } from "../../run-once/once.mjs";
import { work } from "lockstep";

const due = new Date(Math.floor((Date.now() + 5000) / 60_000) * 60_000);
if (await claimTick(client, "digest", due)) {
  await work();
} else {
  console.log("skipped the tick");
}
await client.close();
