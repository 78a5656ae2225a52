package exercise_test

import (
	"strings"
	"testing"

	"lockstep/server/course/exercise"
	"lockstep/server/course/lesson"
)

const (
	moduleTask    = "task({ fence, signal: lost.signal })"
	moduleAcquire = "timed(redis.eval(ACQUIRE, args))"
	moduleRelease = "release().catch(console.error)"
	moduleRenew   = "renew().catch(console.error)"
	moduleCounter = `return redis.call("incr", KEYS[2])`
	moduleExpiry  = "expiry = setTimeout(abort, left)"
	moduleStart   = "const ACQUIRE"
	moduleSignal  = "const lost = new AbortController();"
	moduleBusy    = `throw new Error("lock is busy")`
	moduleRenewed = "startLease(sent);\n    else abort();"
	moduleMaxHold = "if (sent >= stopAt) return abort();"
	moduleRace    = "Promise.race([" + moduleTask + `, new Promise((_, reject) => lost.signal.addEventListener("abort", () => reject(lost.signal.reason)))])`
)

// moduleSubmissions has a wrong answer for each claim in the names of the final exercise's checks.
var moduleSubmissions = []submission{
	right("a renewal every third of the TTL, which aborts on an error", "ttl / 4", "ttl / 3", moduleRenew, "renew().catch(abort)"),
	stored("module-class-with-loop", 0, "", ""),
	right("ioredis", moduleForIORedis()...),
	wrong("ioredis without a deadline", 13, "", "both in the critical section", moduleForIORedis(moduleExpiry, "{}")...),

	wrong("no renewal", 1, noLine, "", "ttl / 4", "ttl * 4"),
	wrong("no waiting", 1, "", "did not try again", "wait = 60_000", "wait = 0"),
	wrong("a task that gets no token", 1, "(no line)", "token", moduleTask, "task({ signal: lost.signal })"),
	wrong("a token that falls", 2, noLine, "token", moduleCounter, `return 100 - redis.call("incr", KEYS[2])`),
	wrong("no abort", 3, "(no line)", "lost A’s key", `lost.abort(new Error("lock lost"))`, "{}"),
	wrong("a longer first TTL", 4, noLine, "instead of 3", `"PX", ARGV[2]`, `"PX", 5000`),
	wrong("EXPIRE in milliseconds", 4, noLine, "take seconds", "pexpire", "expire"),

	wrong("no NX", 5, noLine, "overwrites", `"NX", `, ""),
	wrong("an error counts as a grant", 5, "ACQUIRE", "error", moduleAcquire, moduleAcquire+".catch(() => 1)"),
	wrong("no TTL until the first renewal", 5, noLine, "never expires", `, "PX", ARGV[2]`, ""),
	wrong("one owner for the process", 5, noLine, "token", "[randomUUID(),", "[owner,", moduleStart, "const owner = randomUUID();\n"+moduleStart),

	wrong("a blind renewal", 6, noLine, "", "== ARGV[1] then\n  return redis.call(\"pexpire\"", "then\n  return redis.call(\"pexpire\""),
	wrong("a late renewal", 6, noLine, "expire", "ttl / 4", "ttl + 100"),
	wrong("a timer that only success clears", 6, noLine, "after the work throws", "    clearInterval(watchdog);\n", "", moduleTask, moduleTask+".then(result => (clearInterval(watchdog), result))"),

	wrong("a plain DEL", 7, noLine, "", "== ARGV[1] then\n  return redis.call(\"del\"", "then\n  return redis.call(\"del\""),
	wrong("a task that is not awaited", 7, noLine, "before", "await "+moduleTask, moduleTask),
	wrong("a key that only failure deletes", 7, noLine, "release", "    await "+moduleRelease+";\n", "", moduleTask, moduleTask+".catch(async err => { await "+moduleRelease+"; throw err; })"),
	wrong("a key that only success deletes", 7, noLine, "exception", "    await "+moduleRelease+";\n", "", moduleTask, moduleTask+".then(async result => (await "+moduleRelease+", result))"),

	wrong("a constant token", 8, noLine, "token", moduleCounter, "return 1"),
	wrong("a token from a second command", 8, "redis.incr", "separate steps", moduleCounter, "return 1", "task({ fence,", "task({ fence: await redis.incr(keys[1]),"),
	wrong("a token from the clock", 8, "(no line)", "clock", "task({ fence,", "task({ fence: Date.now(),"),
	wrong("a counter that expires", 8, noLine, "token resets", moduleCounter, `local n = redis.call("incr", KEYS[2]) redis.call("expire", KEYS[2], 3600) return n`),

	wrong("one watchdog for the process", 9, "", "its own timers", "let watchdog, done", "let done", moduleStart, "let watchdog;\n"+moduleStart),
	wrong("one deadline for the process", 9, "", "only one", "let expiry;", "", moduleStart, "let expiry;\n"+moduleStart),
	wrong("one key for every name", 9, "", "another name", "lock:{${name}}", "lock:{report}"),
	wrong("a renewal whose refusal is ignored", 10, "", "returns 0", moduleRenewed, "startLease(sent);"),
	wrong("one signal for the process", 10, "", "aborted too", moduleSignal, "", moduleStart, moduleSignal+"\n"+moduleStart),
	wrong("a renewal without a catch", 11, "RENEW", "BUSY", moduleRenew, "renew()"),
	wrong("an error that stops both timers", 11, noLine, "both in the critical section", moduleRenew, "renew().catch(() => { clearInterval(watchdog); clearTimeout(expiry); })"),

	wrong("no result", 12, "", "did not return it", "return result;", ""),
	wrong("an error that is only logged", 12, "", "did not throw", moduleTask, moduleTask+".catch(console.error)"),
	wrong("a release without a catch", 12, "", "did not return it", moduleRelease, "release()"),
	wrong("a release whose timeout escapes", 12, "", "did not return it", moduleRelease, "release()", "redis.eval(RELEASE, args)", "redis.eval(RELEASE, args).catch(console.error)"),

	wrong("no deadline of its own", 13, "", "both in the critical section", moduleExpiry, "{}"),
	wrong("a deadline only after a renewal", 13, "", "both in the critical section", "    startLease(sent);\n", ""),
	wrong("a first lease that starts at the reply", 13, "", "after you sent", "    startLease(sent);", "    startLease(performance.now());"),
	wrong("a lease that starts at the reply", 14, "", "both in the critical section", "(renewed) startLease(sent)", "(renewed) startLease(performance.now())"),
	wrong("trusting a late grant", 15, "", "both in the critical section", moduleAcquire, "redis.eval(ACQUIRE, args)", "    startLease(sent);", "    startLease(performance.now());"),

	wrong("a fixed TTL in the renewal", 16, noLine, "instead of", "KEYS[1], ARGV[2]", "KEYS[1], 3000"),
	wrong("a fixed interval", 16, noLine, "Shorten the renewal interval", "ttl / 4", "1000"),
	wrong("waiting forever", 16, "", "did not throw", moduleBusy, "{}"),
	wrong("giving up in silence", 16, "", "did not throw", moduleBusy, "return"),

	wrong("a reply that schedules the next renewal", 9, "", "kept sending", "setInterval(() => {", "setTimeout(function tick() {",
		moduleRenew, moduleRenew+".then(() => { if (!lost.signal.aborted) watchdog = setTimeout(tick, ttl / 4); })"),
	wrong("a release that needs the task's promise", 9, "", "inside try", "    await "+moduleRelease+";\n", "", moduleTask, moduleTask+".finally(() => "+moduleRelease+")"),
	wrong("a deadline on the wall clock", 13, "", "can jump", moduleExpiry, "{ const end = Date.now() + left; expiry = setInterval(() => Date.now() >= end && abort(), 25); }"),
	wrong("a task that is raced against its signal", 7, noLine, "both in the critical section", moduleRenew, "renew().catch(abort)", moduleTask, moduleRace),
	wrong("a fixed deadline", 16, "", "from the ttl option", "ttl * 0.99", "2970"),
	wrong("a fixed first deadline", 16, "", "from the ttl option", "    startLease(sent);", "    startLease(sent - ttl + 3000);"),
	wrong("a falsy result that becomes null", 12, "", "did not return it", moduleTask, moduleTask+" || null"),
	wrong("a task that never starts", 12, "", "A never entered", "lost.signal.throwIfAborted();", "if (fence) return;"),

	wrong("a release in an abort listener", 16, "", "still running", moduleSignal, moduleSignal+`lost.signal.addEventListener("abort", () => `+moduleRelease+");"),
	wrong("a race that no error of a renewal ends", 16, "", "still running", moduleTask, moduleRace),
	wrong("a release at maxHold", 16, "", "still running", moduleMaxHold, "if (sent >= stopAt) return abort(), release();"),
	wrong("a release when the lease expires", 16, "", "still running", moduleExpiry, "expiry = setTimeout(() => { abort(); "+moduleRelease+"; }, left)"),
	wrong("no maxHold option", 16, "", "still renewing", ", maxHold = 3_600_000 } = {},\n) {", " } = {},\n) { const maxHold = Infinity;"),
	wrong("an ignored maxHold", 16, "", "still renewing", moduleMaxHold, ""),
	wrong("renewals that outlast the abort at maxHold", 16, "", "still renewing", moduleMaxHold, "if (sent >= stopAt) abort();"),
	wrong("no abort at maxHold", 16, "", "when the renewals end", moduleMaxHold, "if (sent >= stopAt) return clearTimeout(expiry);"),
	wrong("a shorter default maxHold", 16, "", "one hour", "3_600_000", "60_000"),
	wrong("a shorter default wait", 16, "", "gave up", "wait = 60_000", "wait = 30_000"),
	wrong("a longer default wait", 16, "", "still waiting", "wait = 60_000", "wait = Infinity"),
	right("frequent retries, and a lease that runs out after maxHold", "200 + Math.random() * 200", "20", moduleMaxHold, "if (sent >= stopAt) return;"),
}

// moduleForIORedis adds the edits that port the sample solution to ioredis.
func moduleForIORedis(edits ...string) []string {
	for _, script := range []string{"ACQUIRE", "RENEW", "RELEASE"} {
		edits = append(edits, script+", args)", script+", 2, ...keys, ...args.arguments)")
	}
	return append(edits, moduleStart, "import Redis from \"ioredis\";\n"+moduleStart)
}

func testModuleFile(t *testing.T, grader *exercise.Grader, play exercise.Player, x *lesson.Exercise) {
	const editorColumns = 64 // at 1366x768, with a scroll bar
	for line := range strings.SplitSeq(x.Starter+x.Solution, "\n") {
		if len(line) > editorColumns {
			t.Errorf("the editor wraps %q", line)
		}
	}
	grade := func(check int, edits ...string) exercise.Result {
		return must(grader.Grade(t.Context(), play, x.Checks[check-1:check], edited(t, x.Solution, edits)))[0]
	}
	if grade(4, "ttl = 3000", "ttl = 9000", "      }));", "      }, { ttl: 3000 }));").Passed {
		t.Error("code outside the download made a check pass")
	}
	if p := grade(1, "// End of", "//").Problem; p == nil || p.Kind != exercise.NotStandalone {
		t.Errorf("a download that imports lockstep has the problem %+v", p)
	}
}
