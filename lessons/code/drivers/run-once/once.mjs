// scenario: cron-twice
import { claimTick, client } from "../../run-once/once.mjs";
import { work } from "lockstep";

if (await claimTick(client, "digest")) {
  await work();
} else {
  console.log("skipped the tick");
}
await client.close();
