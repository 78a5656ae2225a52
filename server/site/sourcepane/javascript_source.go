package sourcepane

import "lockstep/web/playback/stepper"

// A sourceLine is a line of the JavaScript listing. A comment holds only the end of its phrase's key.
type sourceLine struct {
	code   string
	when   stepper.Trait // if set, only runs with this trait have the line
	unless stepper.Trait // if set, runs with this trait lack it
	block  stepper.Block
	slot   stepper.Slot
}

// javaScript is the listed code. testdata/helpers.mjs defines the functions that it leaves out.
var javaScript = []struct {
	name       stepper.Function
	identifier string
	lines      []sourceLine
}{
	{stepper.ServiceFunction, "chargeInvoice", serviceSource},
	{stepper.AcquireFunction, "acquire", acquireSource},
	{stepper.CheckFunction, "checkToken", checkSource},
	{stepper.ReleaseFunction, "release", releaseSource},
}

var serviceSource = []sourceLine{
	{code: "async function chargeInvoice(id) {"},
	{code: "  const lock = await acquire(`lock:${id}`, TTL);", block: stepper.CallAcquire},
	{code: "  if (!lock) return retryLater(id);", block: stepper.RetryLater},
	{code: "  try {"},
	{code: "    if (hasExpired(lock)) return;", when: stepper.StopsAtExpiry, unless: stepper.Fenced, block: stepper.StopBeforeRead},
	{code: "    // database", when: stepper.DatabaseCounts},
	{code: "    // counter", when: stepper.Fenced, unless: stepper.DatabaseCounts},
	{code: "    const token = await nextFencingToken();", when: stepper.Fenced, block: stepper.ObtainFence},
	{code: "    if (!token || hasExpired(lock)) return retryLater(id);", when: stepper.Fenced, block: stepper.CheckLock},
	{code: "    const status = await db.readStatus(id);", unless: stepper.FencedRead, block: stepper.ReadStatus},
	{code: "    const status = await db.readStatus(id, token);", when: stepper.FencedRead, block: stepper.ReadStatus},
	{code: `    if (status === "unpaid") {`, block: stepper.IfUnpaid},
	{code: "      if (hasExpired(lock)) return;", when: stepper.StopsAtExpiry, block: stepper.StopBeforeCharge},
	{code: "      await db.charge(id);", unless: stepper.Fenced, block: stepper.Charge},
	{code: "      await db.charge(id, token);", when: stepper.Fenced, block: stepper.Charge},
	{code: "    }"},
	{code: "  } finally {"},
	{code: "    await release(lock);", block: stepper.CallRelease},
	{code: "  }"},
	{code: "}", block: stepper.Returned},
}

var acquireSource = []sourceLine{
	{code: "async function acquire(key, ttl) {"},
	{code: "  const lock = { key, owner: randomUUID() };"},
	{code: "  const quorum = Math.floor(nodes.length / 2) + 1;", slot: stepper.Quorum},
	{code: "  // 1"},
	{code: "  const start = performance.now();", block: stepper.ReadClock, slot: stepper.Start},
	{code: "  // set"},
	{code: "  // slowed", unless: stepper.Parallel, block: stepper.AskNodes},
	{code: "  const replies = await nodeByNode((node) =>", unless: stepper.Parallel, block: stepper.AskNodes},
	{code: "  const replies = await onEveryNode((node) =>", when: stepper.Parallel, block: stepper.AskNodes},
	{code: "    node.set(key, lock.owner, { NX: true, PX: ttl }));", block: stepper.AskNodes, slot: stepper.Replies},
	{code: "  // 3"},
	{code: "  const elapsed = performance.now() - start;", block: stepper.ReadClockAgain, slot: stepper.Elapsed},
	{code: "  // 4"},
	{code: `  const votes = replies.filter((reply) => reply === "OK").length;`, block: stepper.Decide, slot: stepper.Votes},
	{code: "  const validity = ttl - elapsed - marginForFastClocks(ttl);", block: stepper.Decide, slot: stepper.Validity},
	{code: "  const ok = votes >= quorum && validity > 0;", block: stepper.Decide, slot: stepper.OK},
	{code: "  lock.expiresAt = start + ttl - marginForFastClocks(ttl);", when: stepper.HasDeadline},
	{code: "  // work"},
	{code: "  if (ok) return lock;", block: stepper.Hold},
	{code: "  // undo"},
	{code: "  await release(lock);", block: stepper.Unlock},
	{code: "  return null;", block: stepper.Unlock},
	{code: "}"},
}

var checkSource = []sourceLine{
	{code: "let highest = 0;", slot: highestSlot},
	{code: "let highestClient = null;", when: stepper.TokensRepeat},
	{code: "function nextFencingToken() {", when: stepper.DatabaseCounts},
	{code: "  return ++highest;", when: stepper.DatabaseCounts, block: stepper.IssueToken, slot: stepper.Slot(stepper.IssueToken)},
	{code: "}", when: stepper.DatabaseCounts},
	{code: "", unless: stepper.DatabaseCounts},
	{code: "function checkToken(token) {", unless: stepper.TokensRepeat},
	{code: "function checkToken(token, client) {", when: stepper.TokensRepeat},
	{code: "  if (token > highest) {", unless: stepper.DatabaseCounts, block: stepper.HigherToken, slot: stepper.Slot(stepper.HigherToken)},
	{code: "    highest = token;", unless: stepper.DatabaseCounts, block: stepper.HigherToken},
	{code: "    highestClient = client;", when: stepper.TokensRepeat, block: stepper.HigherToken},
	{code: "  } else if (token < highest) {", unless: stepper.DatabaseCounts, block: stepper.LowerToken, slot: stepper.Slot(stepper.LowerToken)},
	{code: "  if (token < highest) {", when: stepper.DatabaseCounts, block: stepper.LowerToken, slot: stepper.Slot(stepper.LowerToken)},
	{code: `    throw new Error("stale fencing token");`, block: stepper.LowerToken},
	{
		code:  "  } else if (client !== highestClient) {",
		when:  stepper.TokensRepeat,
		block: stepper.RivalsToken,
		slot:  stepper.Slot(stepper.RivalsToken),
	},
	{code: `    throw new Error("another client's fencing token");`, when: stepper.TokensRepeat, block: stepper.RivalsToken},
	{code: "  }"},
	{code: `  return "accepted";`, block: stepper.SameToken, slot: stepper.Slot(stepper.SameToken)},
	{code: "}"},
}

var releaseSource = []sourceLine{
	{code: "async function release({ key, owner }) {"},
	{code: "  // owner"},
	{code: "  await nodeByNode((node) => deleteIfOwner(node, key, owner));", unless: stepper.Parallel, block: stepper.Release},
	{code: "  await onEveryNode((node) => deleteIfOwner(node, key, owner));", when: stepper.Parallel, block: stepper.Release},
	{code: "}"},
}
