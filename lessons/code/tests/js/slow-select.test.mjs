import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:net";
import { test } from "node:test";
import { connect } from "../../shared/ioredis.mjs";

// The error for a timeout does not name its command, and the SELECT may still fail afterwards.
test("a client whose SELECT times out reconnects before it becomes ready", async (t) => {
  const server = createServer((socket) => {
    let withheld = "";
    socket.on("error", () => {}).on("data", (data) => {
      for (const [, name] of String(data).matchAll(/\*\d+\r\n\$\d+\r\n(\w+)/g)) {
        if (name === "hello") socket.write("+OK\r\n");
        else withheld += name === "select" ? "-BUSY a script is running\r\n" : "+OK\r\n";
        if (name === "info") socket.write(withheld); // the client has stopped waiting for SELECT
      }
    });
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  t.mock.method(console, "error", () => {});
  const client = connect({}, `redis://127.0.0.1:${server.address().port}/3`);
  t.after(() => {
    client.disconnect();
    server.close();
  });

  const first = await new Promise((resolve) => {
    for (const event of ["ready", "reconnecting"]) client.once(event, () => resolve(event));
  });
  assert.equal(first, "reconnecting");
});
