// The lockstep module of a request handler. Its queries are the work.

import { work } from "./caller.mjs";

export { setTimeout as sleep } from "node:timers/promises";
export const id = `worker-${process.pid}`;

const query = async (parameters) => JSON.parse(await work(undefined, parameters));

export const db = {
  get: () => query(),
  set: () => query(),
  insert: (value, { unique = "" } = {}) => query({ message: JSON.stringify(value), key: unique }),
};
