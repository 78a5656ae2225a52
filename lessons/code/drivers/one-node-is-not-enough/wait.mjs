// scenario: failover
// set: faults=[]
// set: cluster.replicated.lag=200ms
// set: clients.B.start=1s
import { acquire, client } from "../../one-node-is-not-enough/wait.mjs";
import { release } from "../../shared/release.mjs";
import { work } from "lockstep";

const key = "lock:stock-7";
const token = await acquire(client, key, 30_000, 1000);
if (token) {
  console.log("acquired, and acknowledged by a replica");
  await work();
  await release(client, key, token);
} else {
  console.log("lock is busy, or no replica acknowledged it");
}
await client.close();
