// Runs a JavaScript caller. The protocol is described in fault_process_test.go.

import { get } from "node:http";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";

/** @typedef {(signal?: AbortSignal, query?: object) => Promise<string>} Work */
/** @typedef {(work: Work, commit: (key?: string) => void, request: object) => Promise<unknown>} Call */

const inSuite = Boolean(process.env.FAULT_SUITE);

/** @type {Work} */
function request(signal, query) {
  const url = process.env.LOCKSTEP_WORK_URL + (query ? `?${new URLSearchParams(query)}` : "");
  return new Promise((resolve, reject) => {
    get(url, { signal, agent: false }, (response) => {
      if (response.statusCode < 300) text(response).then(resolve, reject);
      else reject(new Error(`the work failed with ${response.resume().statusCode}`));
    }).on("error", reject);
  });
}

/** @type {Work} */
export async function work(signal, query) {
  try {
    return await request(signal, query);
  } catch (err) {
    if (inSuite && signal?.aborted) await request(undefined, { stopping: 1 });
    throw err;
  }
}

const say = (line) => process.stdout.write(`\n@${line.replaceAll("\n", " ")}\n`);
const commit = (key = "") => say(`commit ${key}`);

/** @param {Call} call */
export async function serve(call) {
  const once = (request) =>
    call(work, commit, request).then(
      (result) => say(`ok ${JSON.stringify(result ?? null)}`),
      (err) => say(`error ${err}`),
    );
  if (inSuite) {
    say("ready");
    for await (const line of createInterface({ input: process.stdin })) await once(JSON.parse(line));
  } else {
    await once({});
  }
  process.exit();
}
