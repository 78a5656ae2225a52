// scenario: shared-report
// set: resources.report.guard=idempotency-key
import { client, refresh } from "../../do-you-need-redlock/cache.mjs";
import { work } from "lockstep";

const page = await refresh(client, "report", "stale copy", async () => {
  // Every worker renders the same page, so storing it twice changes
  // nothing. A shared key models that for the report in the picture.
  await work({ idempotencyKey: "fresh copy" });
  return "fresh copy";
});
console.log("served the", page);
client.disconnect();
