import { createClient } from "redis";
import { withTimeout } from "./timeout.mjs";

// Returns a client whose commands fail after timeout ms. By itself,
// node-redis would wait forever for a frozen server.
export function newClient(url = process.env.REDIS_URL, timeout = 1000) {
  const client = createClient({
    url,
    disableOfflineQueue: true, // never send a lock command late
    commandsQueueMaxLength: 10_000, // bounds memory if Redis freezes
  }).on("error", (err) => console.error("Redis:", err.message));

  return new Proxy(client, {
    get(_, name) {
      const member = Reflect.get(client, name);
      if (typeof member !== "function") return member;
      return function sendCommand(/** @type {unknown[]} */ ...args) {
        const reply = member.apply(client, args);
        if (!(reply instanceof Promise)) return reply;
        return withTimeout(reply, name === "connect" ? 5000 : timeout);
      };
    },
  });
}
