import assert from "node:assert/strict";
import { test } from "node:test";

const two = process.env.REDIS_URLS;

for (const name of ["redlock-in-five-steps/lock", "using-a-library/charge", "using-a-library/using", "check-up/job"]) {
  test(`${name} refuses two nodes, and does not fall back to REDIS_URL`, async () => {
    process.env.REDIS_URLS = two;
    await assert.rejects(import(`../../${name}.mjs?two`), /three or more/);
    delete process.env.REDIS_URLS;
    await assert.rejects(import(`../../${name}.mjs?none`), /three or more/);
  });
}
