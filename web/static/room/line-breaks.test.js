import assert from "node:assert/strict";
import { test } from "node:test";
import { phrasesOf } from "./line-breaks.js";

test("a title wraps between its terms", () => {
  for (const [title, ...terms] of [
    ["Redis 锁与哨兵故障转移", "哨兵", "故障", "转移"],
    ["主节点在复制延迟期间宕机", "主节点", "宕机"],
    ["看门狗为分布式锁自动续期", "看门狗", "分布式", "续期"],
    ["故障转移与红锁", "红锁"],
  ]) {
    const phrases = phrasesOf(title);
    assert.equal(phrases.join(""), title);
    assert.ok(phrases.length > 1, title);
    for (const term of terms) assert.ok(phrases.some((phrase) => phrase.includes(term)), phrases.join("|"));
  }
});
