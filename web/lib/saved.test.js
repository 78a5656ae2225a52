import assert from "node:assert/strict";
import { test } from "node:test";
import * as saved from "./saved.js";

const install = (name, get) => Object.defineProperty(globalThis, name, { get, configurable: true });
const refuse = () => { throw new Error("refused"); };
const storage = (more) => Object.create({
  getItem(key) { return this[key] ?? null; },
  setItem(key, text) { this[key] = text; },
  removeItem(key) { delete this[key]; },
  ...more,
});

test("released keys keep their names", () => {
  globalThis.document = { body: { dataset: { room: "R" } } };
  for (const [got, want] of [
    [saved.courseKey, "lockstep.course"],
    [saved.freePlayKey, "lockstep.free-play"],
    [saved.entriesKey, "lockstep.progress.entries"],
    [saved.syncKey, "lockstep.progress.sync"],
    [saved.membershipsKey, "lockstep.classes"],
    [saved.skippedInvitationKey, "lockstep.invitation.skipped"],
    [saved.lessonKey("锁", "done"), "lockstep.lesson.锁.done"],
    [saved.blockKey("v1.2/q", "answer"), "lockstep.lesson.v1.2.answer.q"],
    [saved.codeKey("draft", "exercise=a/b"), "lockstep.draft.exercise=a/b"],
    [saved.proofKey("a/b"), "lockstep.class.proof.a/b"],
    [saved.outlineKey("a"), "lockstep.outline.a"],
    [saved.erasuresKey, "lockstep-erasures"],
    [saved.leftAddressKey, "lockstep-left"],
    [saved.roomKey(), "lockstep.room.R"],
    [saved.roomKey("started", 0), "lockstep.room.R.started.0"],
    [saved.ownQuestionKey(), "lockstep-ask-R"],
    [saved.receiptsKey(), "lockstep-receipts-R"],
  ]) assert.equal(got, want);
});

for (const [name, read, write] of [["localStorage", saved.readLocal, saved.writeLocal], ["sessionStorage", saved.readSession, saved.writeSession]]) {
  test(`${name} keeps an empty text, and null removes it`, () => {
    const working = storage();
    install(name, () => working);
    assert.deepEqual([write("k", ""), read("k"), write("k", null), Object.keys(working)], [true, "", true, []]);
  });

  test(`${name} may be full or blocked`, () => {
    install(name, () => storage({ k: "old", setItem: refuse }));
    assert.deepEqual([write("k", "new"), read("k")], [false, "old"]);
    install(name, refuse);
    assert.deepEqual([write("k", "new"), read("k")], [false, null]);
  });
}

test("the list of keys omits those of other applications", () => {
  install("localStorage", () => ({ "lockstep.course": "a", theme: "dark" }));
  assert.deepEqual(saved.localKeys(), ["lockstep.course"]);
  install("localStorage", refuse);
  assert.deepEqual(saved.localKeys(), []);
});

test("damaged JSON counts as missing", () => assert.deepEqual(["[1]", "[1", "", null].map(saved.parseSaved), [[1], null, null, null]));
