package exercise_test

import (
	"os"
	"strings"
	"testing"
)

// submission is a learner's answer: a file, or edits to the exercise's solution.
type submission struct {
	name   string
	fails  int      // the check that must reject it, counting from 1; 0 if it is correct
	blames string   // text on the line that this check's feedback must point at; "" is like noLine, but may go unrecorded
	says   string   // text in that feedback
	edits  []string // pairs of old and new text
	stored bool     // the source is testdata/locks/NAME.mjs, which is model-written and model-labelled
}

// noLine is what a submission blames if its feedback must mark no line.
const noLine = "(no line)"

// marks reports whether a line of source has the text that a test blames, or is 0 if it blames none.
func marks(source string, line int, blames string) bool {
	if blames == "" || blames == noLine {
		return line == 0
	}
	return line > 0 && strings.Contains(strings.Split(source, "\n")[line-1], blames)
}

func (s submission) source(t testing.TB, solution string) string {
	if s.stored {
		return string(must(os.ReadFile("testdata/locks/" + s.name + ".mjs")))
	}
	return edited(t, solution, s.edits)
}

func edited(t testing.TB, source string, edits []string) string {
	t.Helper()
	for i := 0; i < len(edits); i += 2 {
		if !strings.Contains(source, edits[i]) {
			t.Fatalf("the solution does not contain %q", edits[i])
		}
		source = strings.Replace(source, edits[i], edits[i+1], 1)
	}
	return source
}

func stored(name string, fails int, blames, says string) submission {
	return submission{name, fails, blames, says, nil, true}
}

func right(name string, edits ...string) submission { return submission{name: name, edits: edits} }

func wrong(name string, fails int, blames, says string, edits ...string) submission {
	return submission{name, fails, blames, says, edits, false}
}

const (
	setNX       = "await client.set(key, token, { NX: true, PX: ttl })"
	setOwner    = "await client.set(LOCK, owner, { NX: true, PX: ttl })"
	multiSetNX  = "(await client.multi().setNX(key, token).pExpire(key, 5000).exec())[0]"
	evalRelease = `if (!(await client.eval(RELEASE, { keys: [key], arguments: [token] }))) {
  console.warn("lock expired before release");
}`
	bareRelease = "await client.eval(RELEASE, { keys: [key], arguments: [token] });"
	evalRenew   = ".eval(RENEW, { keys: [key], arguments: [token] })"
	evalAcquire = "await client.eval(ACQUIRE, options)"
	quorum      = "votes > clients.length / 2"
	checkSignal = `if (signal.aborted) throw new Error("lock lost");`
	using       = "await redlock.using(keys, 3000, charge);"
)

// withIORedis returns edits that also replace node-redis with ioredis.
func withIORedis(edits ...string) []string {
	return append(edits, `{ createClient } from "redis"`, `Redis from "ioredis"`, "createClient()", "new Redis()", "await client.connect();", "")
}

var submissions = map[string][]submission{
	"write-acquire": {
		wrong("backoff without a limit", 9, "", "", "while (", "let delay = 225;\nwhile (", "sleep(300)", "sleep(delay *= 2)"),
		right("backoff up to 2 s", "while (", "let delay = 225;\nwhile (", "sleep(300)", "sleep(Math.min(delay *= 2, 2000))"),
		right("a Lua script", setNX, `await client.eval("if redis.call('setnx', KEYS[1], ARGV[1]) == 0 then return 0 end return redis.call('expire', KEYS[1], 5)", {keys: [key], arguments: [token]})`),
		right("node-redis 5 options", "NX: true, PX: ttl", `condition: "NX", expiration: {type: "EX", value: 5}`),
		right("ioredis", withIORedis("{ NX: true, PX: ttl }", `"EX", 5, "NX"`, "{ keys: [key], arguments: [token] }", "1, key, token")...),
		right("retries with jitter", "sleep(300)", "sleep(500 + Math.random() * 500)"),
		wrong("locking forever after the work", 1, "", "never exited", "await client.quit();", "for (;;) { await sleep(1000); if ("+setNX+") "+bareRelease+" }"),
		wrong("no NX", 1, "client.set", "B overwrote A’s key", "NX: true, ", ""),
		wrong("no await", 1, "client.set", "await is probably missing", "await client.set", "client.set"),
		wrong("no await with ioredis", 1, "client.set", "await is probably missing", withIORedis("await client.set", "client.set", "{ NX: true, PX: ttl }", `"EX", 5, "NX"`)...),
		wrong("work is not awaited", 1, "work()", "Await the work", "await work()", "work()"),
		wrong("ioredis options", 1, "client.set", "node-redis ignores", "{ NX: true, PX: ttl }", `"PX", 5000, "NX"`),
		wrong("node-redis options with ioredis", 1, "client.set", "[object Object]", withIORedis()...),
		wrong("options in lower case", 1, "client.set", "node-redis ignores", "NX: true, PX", "nx: true, px"),
		wrong("comparing the reply with true", 1, "client.set", "did not start work", "!("+setNX+")", "("+setNX+") !== true"),
		wrong("giving up unless the reply is true", 1, noLine, "the lock on line 11", "while (!("+setNX+"))", "if (("+setNX+") !== true)", "await sleep(300)", "process.exit(0)"),
		wrong("no work", 1, noLine, "did not start work", "await work();", ""),
		wrong("one retry", 1, "client.set", "did not give B the lock", "while (", "if ("),
		wrong("the sleep is not awaited", 1, noLine, "without waiting", "await sleep(300)", "sleep(300)"),
		wrong("no sleep", 1, noLine, "without waiting", "await sleep(300);", ""),
		right("retries every millisecond", "sleep(300)", "sleep(attempts++ < 40 ? 1 : 300)", "while (", "let attempts = 0;\nwhile ("),
		wrong("giving up", 1, noLine, "did not try again", "await sleep(300)", "await sleep(1); process.exit(0)"),
		wrong("a key for each client", 1, noLine, "same key", `"lock:report"`, `"lock:" + randomUUID()`),
		wrong("a TTL of 5 ms", 1, noLine, "TTL of 5", "5000", "5"),
		wrong("no release", 7, noLine, "not released", bareRelease, ""),
		wrong("GET, then SET", 2, "client.set", "overwrites", setNX, "!(await client.get(key)) &&\nawait client.set(key, token, {PX: ttl})"),
		wrong("SETNX and PEXPIRE in a transaction", 7, "client.multi", "A failed attempt must leave the key alone", setNX, multiSetNX),
		wrong("that transaction after a crash", 3, "client.multi", "with one SET NX PX", setNX, multiSetNX),
		wrong("that transaction, for the lock check", 4, "client.multi", "reset the key’s TTL", setNX, multiSetNX),
		right("sleeping until the key expires", "sleep(300)", "sleep(Math.max(1, await client.pTTL(key)))"),
		wrong("no TTL", 3, "client.set", "without a TTL", ", PX: ttl", ""),
		wrong("seconds instead of milliseconds", 3, "client.set", "TTL of 5000", "PX", "EX"),
		wrong("SETNX, then EXPIRE", 4, "client.setNX", "without a TTL", setNX, "await client.setNX(key, token) &&\nawait client.expire(key, 5)"),
		wrong("stealing after 10 s", 2, "client.del", "deletes A’s lock", "await sleep(300);", "await sleep(300); if (performance.now() > 10000) await client.del(key);"),
		wrong("a plain DEL", 7, "client.del", "deletes B’s lock", bareRelease, "await client.del(key);"),
		wrong("an error counts as OK", 5, "client.set", "does the work after Redis returns an error", setNX, setNX+".catch(() => true)"),
		wrong("a TTL of 5 ms, for the lock check", 2, noLine, "expires after 5", "5000", "5"),
		stored("acquire-falls-through", 2, "redis.set", "did not get the lock"),
		stored("acquire-steals", 2, "redis.del", "deletes A’s lock"),
		stored("acquire-trusts-its-clock", 8, noLine, "B overwrote A’s key"),
		stored("acquire-wrong-ttl", 6, "redis.set", "instead of 5"),
		wrong("working twice", 1, "work()", "wrote again", "await work();", "await work();\nawait work();"),
	},
	"write-release": {
		right("DELEX", evalRelease, `await client.sendCommand(["DELEX", key, "IFEQ", token]);`),
		right("WATCH and MULTI", evalRelease, "await client.watch(key); if (await client.get(key) === token) await client.multi().del(key).exec().catch(() => {});"),
		right("ioredis", withIORedis("{ NX: true, PX: 5000 }", `"PX", 5000, "NX"`, "{ keys: [key], arguments: [token] }", "1, key, token")...),
		right("EVALSHA", "client.eval(RELEASE", "client.evalSha(await client.scriptLoad(RELEASE)"),
		wrong("no release", 4, noLine, "not released", evalRelease, ""),
		wrong("GET is not awaited", 4, "client.get", "the key stayed", evalRelease, "if (client.get(key) === token)\nawait client.del(key);"),
		wrong("ioredis arguments", 1, "client.eval", "node-redis ignores", "{ keys: [key], arguments: [token] }", "1, key, token"),
		wrong("KEYS[0]", 1, "client.eval", "Lua counts from 1, so KEYS[0]", "KEYS[1]", "KEYS[0]"),
		wrong("ARGV[0]", 4, noLine, "Lua counts from 1, so ARGV[0]", "ARGV[1]", "ARGV[0]"),
		wrong("args instead of arguments", 4, "client.eval", "node-redis ignores", "arguments:", "args:"),
		wrong("a shared token", 2, noLine, "both use the token “locked”", "randomUUID()", `"locked"`),
		wrong("DEL", 2, "client.del", "although it held B’s token", evalRelease, "await client.del(key);"),
		wrong("a script that only checks for the key", 2, noLine, "although it held B’s token", " == ARGV[1]", ""),
		wrong("DEL with a long TTL", 6, "client.set", "TTL to 60", evalRelease, "await client.del(key);", "5000", "60000"),
		wrong("GET, then DEL", 3, "client.del", "expired between GET", evalRelease, "if (await client.get(key) === token)\nawait client.del(key);"),
		stored("release-by-elapsed-time", 3, "redis.del", "deletes B’s lock"),
		stored("release-by-remaining-ttl", 3, "redis.del", "deletes B’s lock"),
		stored("release-get-then-expire", 3, "pExpire", "expired between GET"),
		wrong("an error counts as OK", 5, "client.set", "returns an error", "PX: 5000 })", "PX: 5000 }).catch(() => true)"),
		wrong("working twice", 1, "work()", "wrote again", "await work();", "await work();\nawait work();"),
	},
	"write-watchdog": {
		right("a loop that stops when the lock is lost", "const timer = setInterval(() => {\n  client", "let held = true; (async () => { while (held) { await sleep(1000); if (0 === await client", ".catch(console.error);", ".catch(console.error)) held = false;", "}, 1000);", "} })();", "clearInterval(timer)", "held = false"),
		right("SET with IFEQ", evalRenew, `.set(key, token, { condition: "IFEQ", matchValue: token, PX: ttl })`),
		wrong("a number as an argument", 1, ".eval(RENEW", "threw TypeError", evalRenew, renewWithNumber),
		right("frequent renewals", "}, 1000)", "}, 250)"),
		wrong("renewing every 2.5 s", 9, noLine, "nothing renewed it in time", "}, 1000)", "}, 2500)"),
		wrong("renewing every 2 s", 6, noLine, "with an error", "}, 1000)", "}, 2000)"),
		right("ioredis", withIORedis("{ NX: true, PX: ttl }", `"PX", 3000, "NX"`, "{ keys: [key], arguments: [token] }", "[1, key, token]", "RELEASE, args", "RELEASE, ...args", "{ keys: [key], arguments: [token] }", "1, key, token")...),
		wrong("one renewal", 1, noLine, "nothing renewed it in time", "setInterval", "setTimeout"),
		wrong("renewing too late", 1, noLine, "but A waited 3.5", "}, 1000)", "}, 3500)"),
		wrong("a timer that is never cleared", 1, "", "Clear the timer", "clearInterval(timer);", ""),
		wrong("a timer that finds the client closed", 1, "setInterval", "stop any timer first", "const timer =", "setInterval(() => client.pExpire(key, 3000), 1000);\nconst timer ="),
		wrong("a command after quit", 1, "client.get", "close the client last", "await client.quit();", "await client.quit();\nawait client.get(key);"),
		wrong("a timer and a connection that stay open", 1, noLine, "Clear the timer", "clearInterval(timer);", "", "await client.quit();", ""),
		wrong("work is not awaited", 1, "work()", "Await the work", "await work()", "work()"),
		wrong("ioredis arguments", 1, ".eval(RENEW", "node-redis ignores", evalRenew, ".eval(RENEW, 1, key, token)"),
		wrong("PEXPIRE in seconds", 1, noLine, "TTL of 3", "KEYS[1], ${ttl}", "KEYS[1], 3"),
		wrong("a long TTL", 4, "client.set", "TTL to 60", "PX: ttl", "PX: 60000"),
		wrong("PEXPIRE without the token", 5, ".pExpire", "changes B’s lock", evalRenew, ".pExpire(key, 3000)"),
		wrong("SET without the token", 5, ".set(key, token, {PX", "changes B’s lock", evalRenew, ".set(key, token, {PX: ttl})"),
		wrong("EXPIRE in milliseconds", 4, noLine, "take seconds", "pexpire", "expire"),
		wrong("GET, then PEXPIRE", 5, ".pExpire", "expired between GET", evalRenew, ".get(key).then((value) => value === token &&\nclient.pExpire(key, 3000))"),
		wrong("recreating an expired key", 5, noLine, "recreates an expired lock", "${ttl})\nend\nreturn 0", `${ttl}) end redis.call("set", KEYS[1], ARGV[1], "NX", "PX", 3000) return 0`),
		wrong("renewing another client's key", 3, ".pExpire", "changed the TTL of B’s key", evalRenew, ".pExpire(key, 3000)"),
		stored("watchdog-exits-when-lost", 0, "", ""),
		stored("watchdog-capped-too-low", 1, noLine, "nothing renewed it in time"),
		stored("watchdog-get-then-expire", 5, "pExpire", "expired between GET"),
		stored("watchdog-no-margin", 9, noLine, "nothing renewed it in time"),
		wrong("no TTL until the first renewal", 2, "client.set", "never expires", ", PX: ttl", ""),
		wrong("a timer that only success clears", 7, "", "after the work throws", "} finally {\n  clearInterval(timer);", "  clearInterval(timer);\n} catch (err) {\n  console.error(err);\n} finally {"),
		wrong("an error counts as OK", 8, "client.set", "returns an error", "PX: ttl })", "PX: ttl }).catch(() => true)"),
		wrong("no finally", 10, noLine, "release in finally", "try {", "{", "} finally {", ""),
		wrong("a release after finally", 10, noLine, "release in finally", "clearInterval(timer);", "clearInterval(timer); } {"),
		right("catching the work's error", "} finally {", "} catch (err) { console.error(err); } {"),
	},
	"write-redlock": {
		right("one node after another", "await Promise.all(\n    clients.map((client) =>", "[]; for (const client of clients) replies.push(await Promise.resolve("),
		right("both clocks", "const start = performance.now();", "const start = performance.now(), wall = Date.now();", "(performance.now() - start)", "Math.max(performance.now() - start, Date.now() - wall)"),
		right("a fixed quorum", quorum, "votes >= 3"),
		wrong("all nodes required", 1, noLine, "3 of 5 nodes granted", quorum, "votes === clients.length"),
		wrong("acquire is not awaited", 1, "client.set", "await is probably missing", "await acquire()", "acquire()"),
		wrong("the replies are not awaited", 1, "replies.filter", "TypeError", "await Promise.all(", "Promise.all("),
		wrong("node-redis options", 1, "client.set", "[object Object]", `"PX", ttl, "NX"`, "{ NX: true, PX: ttl }"),
		wrong("counting refusals as votes", 1, noLine, "did not give B the lock", `replies.filter((reply) => reply === "OK").length`, "replies.length"),
		wrong("a quorum of two", 2, noLine, "2 of 5 nodes", quorum, "votes >= Math.floor(clients.length / 2)"),
		wrong("no cleanup", 3, noLine, "leaves its keys behind", "  await release();", ""),
		wrong("no validity check", 4, noLine, "Read the clock before the first SET", " && validity > 0", ""),
		wrong("cleaning up only after an OK", 3, noLine, "replied late", "  await release();", `await Promise.allSettled(clients.filter((_, i) => replies[i]).map((c) => c.eval(RELEASE, 1, key, token)));`),
		wrong("releasing only where it got an OK", 10, noLine, "its key stayed", "const ttl = 5000;", "const ttl = 5000; let granted;", "const drift =", "granted = replies; const drift =",
			"await work();\n    await release();", "await work();\n    await Promise.allSettled(clients.filter((_, i) => granted[i]).map((c) => c.eval(RELEASE, 1, key, token)));"),
		wrong("no drift allowance", 11, noLine, "expired early", " - drift;", ";"),
		wrong("adding the drift allowance", 11, noLine, "Subtract a drift allowance", " - drift;", " + drift;"),
		stored("redlock-returns-at-quorum", 0, "", ""),
		stored("redlock-majority-of-replies", 6, noLine, "2 of 5 nodes"),
		stored("redlock-wall-clock", 4, noLine, "wall clock"),
		stored("redlock-no-cleanup-without-votes", 3, noLine, "replied late"),
		stored("redlock-no-ttl", 7, "client.set", "never expires"),
		stored("redlock-no-validity-check", 4, noLine, "Read the clock before the first SET"),
		stored("redlock-validity-from-first-try", 5, noLine, "That is a quorum"),
		wrong("a longer TTL", 8, "client.set", "instead of 5", "ttl = 5000", "ttl = 8000"),
		wrong("a plain DEL", 9, "client.del", "deletes B’s lock", "await work();\n    await release();", "await work();\n    await Promise.allSettled(clients.map((client) => client.del(key)));"),
		wrong("no break", 5, "work()", "wrote again", "break;", ""),
	},
	"write-mutex": {
		right("a flag", "const lost = new AbortController();", "let lost = false;", "lost.abort(err)", "{ lost = true; }", "lost.signal.throwIfAborted();", `if (lost) throw new Error("lock lost");`),
		right("isAcquired", "lost.signal.throwIfAborted();", `if (!mutex.isAcquired) throw new Error("lock lost");`),
		right("renewing at half the TTL", "refreshInterval: 1000", "refreshInterval: 1500"),
		right("renewing often", "refreshInterval: 1000", "refreshInterval: 300"),
		wrong("renewing just in time", 11, noLine, "nothing renewed it in time", "refreshInterval: 1000", "refreshInterval: 2950"),
		wrong("the default renewal", 11, noLine, "nothing renewed it in time", "refreshInterval: 1000,", ""),
		wrong("no renewal", 1, noLine, "nothing renewed it", "refreshInterval: 1000", "refreshInterval: 0"),
		wrong("a signal that throws before the release", 1, "throwIfAborted", "threw", "refreshInterval: 1000", "refreshInterval: 100", "await wait();", `await redis.del("mutex:invoice-42"); await new Promise((r) => setTimeout(r, 150));`),
		wrong("its reason, thrown before the release", 1, "throw lost", "threw", "refreshInterval: 1000", "refreshInterval: 100", "await wait();", `await redis.del("mutex:invoice-42"); await new Promise((r) => setTimeout(r, 150));`,
			"lost.signal.throwIfAborted();", "throw lost.signal.reason;"),
		wrong("the write is not awaited", 9, "", "Await the work", "await write()", "write()"),
		wrong("a short wait", 1, noLine, "did not try again", "15_000", "2000"),
		wrong("a long TTL", 4, noLine, "TTL to 15", "3000", "15000"),
		wrong("ignoring the signal", 3, noLine, "still wrote", "lost.signal.throwIfAborted();", ""),
		wrong("checking too early", 3, noLine, "still wrote", "lost.signal.throwIfAborted();", "", "await wait();", "lost.signal.throwIfAborted(); await wait();"),
		wrong("a wait that ends before the key expires", 2, noLine, "did not try again", "15_000", "9000"),
		wrong("no release", 5, noLine, "release", "await mutex.release();", "mutex.stopRefresh();"),
		wrong("renewing once per TTL", 1, noLine, "Shorten the renewal interval", "refreshInterval: 1000", "refreshInterval: 3000"),
		wrong("the read is not awaited", 10, "", "", "await read()", "read()"),
		wrong("a caught timeout", 6, "mutex.acquire", "", "mutex.acquire()", "mutex.acquire().catch(console.warn)"),
		wrong("ignoring tryAcquire", 6, "mutex.tryAcquire", "", "mutex.acquire()", "mutex.tryAcquire()"),
		right("a loop around tryAcquire", "await mutex.acquire();", "while (!(await mutex.tryAcquire()));", "15_000", "2000"),
		wrong("checking that any key exists", 7, noLine, "lost A’s key", "lost.signal.throwIfAborted();", `if (await redis.exists("mutex:invoice-42"))`),
		wrong("releasing only after a charge", 8, noLine, "did not release", "enter();", "let charged; enter();", "await write();", "await write(); charged = true;", "await mutex.release();", "if (charged) await mutex.release();"),
	},
	"write-using": {
		right("an abort listener", "  enter();", `let lost = false; signal.addEventListener("abort", () => { lost = true; }); enter();`, checkSignal, "if (lost) return;"),
		right("throwIfAborted", checkSignal, "signal.throwIfAborted();"),
		wrong("the write is not awaited", 9, "", "Await the work", "await write()", "write()"),
		wrong("no extension", 1, noLine, "nothing renewed it in time", using, "await redlock.acquire(keys, 3000); await charge({});"),
		wrong("the charge is not awaited", 1, noLine, "Await the work", using, "await redlock.using(keys, 3000, async (signal) => { charge(signal); });"),
		wrong("using is not awaited", 1, "redlock.using", "await is probably missing", using, "redlock.using(keys, 3000, charge);"),
		wrong("a long TTL", 5, noLine, "TTL to 15", "3000", "15000"),
		wrong("ignoring the signal", 3, noLine, "still wrote", checkSignal, ""),
		wrong("checking too early", 3, noLine, "still wrote", checkSignal, "", "await wait();", checkSignal+"await wait();"),
		wrong("checking after the charge", 3, noLine, "still wrote", checkSignal, "", "await write();", "await write();"+checkSignal),
		stored("using-confirms-by-extending", 0, "", ""),
		stored("using-library-retries", 2, noLine, "nothing renewed it"),
		stored("using-remembers-the-status", 8, noLine, "A acquires the lock"),
		stored("using-gives-up-early", 2, noLine, "did not try again"),
		stored("using-ignores-signal", 3, noLine, "still wrote"),
		stored("using-pings-instead", 3, noLine, "still wrote"),
		wrong("checking halfway", 4, noLine, "lost A’s key", checkSignal, "", "await wait();", "await sleep(3500);"+checkSignal+"await wait();"),
		wrong("releasing before the charge ends", 6, noLine, "before", using, "await redlock.using(keys, 3000, async (signal) => { charge(signal); });"),
		wrong("ignoring what it read", 10, "", "", `"paid") return;`, `"paid");`),
		wrong("charging after an error", 7, "", "does the work", "await sleep(1000);", "await charge({}); break;"),
		wrong("no break", 1, noLine, "started again", "break;", ""),
		right("stopping only once it has read paid", `"paid") return;`, `"paid") return true;`, using, "if (await redlock.using(keys, 3000, charge))"),
	},
	"write-database-token": databaseTokenSubmissions,
	"write-module":         moduleSubmissions,
	"write-fencing": {
		right("SET and INCR in a transaction", evalAcquire, `await client.multi().set(LOCK, owner, {NX: true, PX: 5000}).incr("fence").exec().then(([ok, n]) => ok && n)`),
		right("EVALSHA", "client.eval(ACQUIRE", "client.evalSha(await client.scriptLoad(ACQUIRE)"),
		wrong("an undefined token", 1, "work({ fence })", "its value was undefined", "await work({ fence });", "{ let fence; await work({ fence }); }"),
		wrong("no token", 1, "work(", "token is missing", "work({ fence })", "work()"),
		wrong("a constant", 1, "work(", "got the token 7", "{ fence }", "{ fence: 7 }"),
		wrong("INCR is not awaited", 1, "work(", "[object Promise]", "{ fence }", `{ fence: client.incr("fence") }`),
		wrong("ioredis arguments", 1, "client.eval(ACQUIRE", "node-redis ignores", "ACQUIRE, options", `ACQUIRE, 2, LOCK, "fence", owner`),
		wrong("a counter without a lock", 1, noLine, "without acquiring a lock", evalAcquire, `await client.incr("fence")`),
		wrong("SET, then INCR", 3, "client.incr", "only after B had acquired the lock", evalAcquire, setOwner+" &&\n"+`await client.incr("fence")`),
		wrong("a timestamp", 4, "work(", "not come from a shared counter", "{ fence }", "{ fence: Date.now() }"),
		wrong("INCR, then SET", 5, "client.incr", "separate steps", "let fence;", `let fence; const next = await client.incr("fence");`, evalAcquire, setOwner+" && next"),
		wrong("the microseconds of TIME", 5, noLine, "Redis’s clock", `return redis.call("incr", KEYS[2])`, `local t = redis.call("time") return t[1] * 1000000 + t[2]`),
		wrong("a counter that expires after 30 days", 5, noLine, "counter’s TTL", `return redis.call("incr", KEYS[2])`, `local n = redis.call("incr", KEYS[2]) redis.call("expire", KEYS[2], 30 * 86400) return n`),
		stored("fencing-token-if-still-owner", 0, "", ""),
		stored("fencing-clock-as-token", 5, noLine, "does not increase"),
		stored("fencing-counter-expires", 5, noLine, "token resets"),
		stored("fencing-incr-before-set", 5, "redis.incr", "separate steps"),
		stored("fencing-rereads-counter", 5, "redis.get", "separate steps"),
		wrong("EX instead of PX", 2, noLine, "TTL of 5000", `"PX"`, `"EX"`),
		wrong("no TTL", 2, noLine, "without a TTL", `, "PX", ARGV[2]`, ""),
		wrong("a token that falls", 2, "work(", "token", "{ fence }", "{ fence: 100 - fence }"),
		wrong("a longer TTL", 6, noLine, "instead of 5", "5000", "7000"),
		wrong("a plain DEL", 7, "client.del", "deletes B’s lock", "client.eval(RELEASE, { keys: [LOCK], arguments: [owner] })", "client.del(LOCK)"),
		right("starting again after a rejection", "let fence;", "let fence; do {", "await work({ fence });", "} while (!(await work({ fence })));"),
		wrong("a new token without the lock", 2, "work({ fence: await", "accepted a write from A", "await work({ fence });", "if (!(await work({ fence })))\nawait work({ fence: await client.incr(COUNTER) });"),
	},
}
