import assert from "node:assert/strict";
import { test } from "node:test";
import { findRow, firstPageOf, ticksOf } from "./row-names.js";

const rows = [["~title"], ["+1", "en11111111"], ["+2", "en22222222"], ["+3", "en22222222"]].map(([key, mark]) => ({ dataset: { key, mark } }));

for (const [what, name, others, want] of [
  ["a moved slide", "+2@en11111111", [], "+1"],
  ["one of two equal slides", "+3@en22222222", [], "+3"],
  ["a reworded slide", "+1@en99999999", [], "+1"],
  ["a reworded slide that is also stored under its new name", "+1@en99999999", ["+1@en11111111"], "+1"],
  ["a name without a mark", "+2", [], "+2"],
  ["a name from another language", "+2@zh11111111", [], "+2"],
  ["a deleted slide", "+4@en99999999", [], undefined],
  ["a deleted slide whose key another has taken", "+1@en99999999", ["+2@en11111111"], undefined],
]) {
  test(what, () => assert.equal(findRow(rows, name, [name, ...others])?.dataset.key, want));
}

test("a page belongs to its slide", () => assert.equal(firstPageOf("run+1.2@en99999999"), "run+1"));

const pages = [["a+1", "en11111111"], ["a+1.2", "en22222222"], ["a+1.3", "en33333333"], ["a+2", "en44444444"]].map(([key, mark]) => ({ dataset: { key, mark } }));

for (const [what, chosen, want] of [
  ["the pages that an edit adds follow the tick of their slide", { "a+1@en99999999": false }, [false, false, false, undefined]],
  ["a presenter can untick only the first page", { "a+1@en11111111": false }, [false, undefined, undefined, undefined]],
  ["a third page follows the second", { "a+1@en11111111": false, "a+1.2@en99999999": true }, [false, true, true, undefined]],
  ["a page keeps its own tick", { "a+1@en99999999": true, "a+1.2@en22222222": false }, [true, false, undefined, undefined]],
]) {
  test(what, () => {
    const ticks = ticksOf(pages, chosen, (name) => findRow(pages, name, Object.keys(chosen)));
    assert.deepEqual(pages.map((page) => ticks.get(page)), want);
  });
}
