package grading_test

// submission is a learner's answer, written as edits to the exercise's solution.
type submission struct {
	name  string
	fails int      // the check that must reject it, counting from 1; 0 if it is correct
	edits []string // pairs of old and new text
}

const (
	setNX       = "await redis.set(key, token, { NX: true, PX: 5000 })"
	evalRelease = `if (!(await redis.eval(RELEASE, { keys: [key], arguments: [token] }))) {
  console.warn("lock expired before release");
}`
	evalRenew   = ".eval(RENEW, { keys: [key], arguments: [token] })"
	evalAcquire = "await redis.eval(ACQUIRE, options)"
	quorum      = "votes > clients.length / 2"
	checkSignal = `if (signal.aborted) throw new Error("lock lost");`
)

var submissions = map[string][]submission{
	"write-acquire": {
		{"a Lua script", 0, []string{setNX, `await redis.eval("if redis.call('setnx', KEYS[1], ARGV[1]) == 0 then return 0 end return redis.call('expire', KEYS[1], 5)", {keys: [key], arguments: [token]})`}},
		{"node-redis 5 options", 0, []string{"NX: true, PX: 5000", `condition: "NX", expiration: {type: "EX", value: 5}`}},
		{"no NX", 1, []string{"NX: true, ", ""}},
		{"no await", 1, []string{"await redis.set", "redis.set"}},
		{"GET, then SET", 2, []string{setNX, "!(await redis.get(key)) && await redis.set(key, token, {PX: 5000})"}},
		{"no TTL", 3, []string{", PX: 5000", ""}},
		{"seconds instead of milliseconds", 3, []string{"PX", "EX"}},
		{"SETNX, then EXPIRE", 4, []string{setNX, "await redis.setNX(key, token) && await redis.expire(key, 5)"}},
	},
	"write-release": {
		{"DELEX", 0, []string{evalRelease, `await redis.sendCommand(["DELEX", key, "IFEQ", token]);`}},
		{"WATCH and MULTI", 0, []string{evalRelease, "await redis.watch(key); if (await redis.get(key) === token) await redis.multi().del(key).exec().catch(() => {});"}},
		{"no release", 1, []string{evalRelease, ""}},
		{"a shared token", 2, []string{"randomUUID()", `"locked"`}},
		{"DEL with a long TTL", 2, []string{evalRelease, "await redis.del(key);", "5000", "60000"}},
		{"GET, then DEL", 3, []string{evalRelease, "if (await redis.get(key) === token) await redis.del(key);"}},
	},
	"write-watchdog": {
		{"a loop that stops when the lock is lost", 0, []string{"const timer = setInterval(() => {\n  redis", "let held = true; (async () => { while (held) { await sleep(1500); held &&= await redis", "}, 1000);", "} })();", "clearInterval(timer)", "held = false"}},
		{"one renewal", 1, []string{"setInterval", "setTimeout"}},
		{"renewing too late", 1, []string{"}, 1000)", "}, 3500)"}},
		{"a timer that is never cleared", 1, []string{"clearInterval(timer);", ""}},
		{"a long TTL", 2, []string{"PX: 3000", "PX: 60000"}},
		{"PEXPIRE without the token", 3, []string{evalRenew, ".pExpire(key, 3000)"}},
		{"SET without the token", 3, []string{evalRenew, ".set(key, token, {PX: 3000})"}},
	},
	"write-redlock": {
		{"one node after another", 0, []string{"await Promise.all(\n    clients.map((client) =>", "[]; for (const client of clients) replies.push(await Promise.resolve("}},
		{"all nodes required", 1, []string{quorum, "votes === clients.length"}},
		{"a quorum of two", 2, []string{quorum, "votes >= Math.floor(clients.length / 2)"}},
		{"no cleanup", 3, []string{"  await release();", ""}},
		{"no validity check", 4, []string{" && validity > 0", ""}},
	},
	"write-using": {
		{"an abort listener", 0, []string{"  enter();", `let lost = false; signal.addEventListener("abort", () => { lost = true; }); enter();`, checkSignal, "if (lost) return;"}},
		{"no extension", 1, []string{"await redlock.using(keys, 3000, charge);", "await redlock.acquire(keys, 3000); await charge({});"}},
		{"a long TTL", 2, []string{"3000", "15000"}},
		{"ignoring the signal", 3, []string{checkSignal, ""}},
		{"checking too early", 3, []string{checkSignal, "", "await wait();", checkSignal + "await wait();"}},
		{"checking after the charge", 3, []string{checkSignal, "", "await write();", "await write();" + checkSignal}},
	},
	"write-fencing": {
		{"SET and INCR in a transaction", 0, []string{evalAcquire, `await redis.multi().set(key, token, {NX: true, PX: 5000}).incr("fence").exec().then(([ok, n]) => ok && n)`}},
		{"a constant", 1, []string{"{ fence }", "{ fence: 1 }"}},
		{"a counter without a lock", 1, []string{evalAcquire, `await redis.incr("fence")`}},
		{"SET, then INCR", 3, []string{evalAcquire, setNX + ` && await redis.incr("fence")`}},
		{"a timestamp", 4, []string{"{ fence }", "{ fence: Date.now() }"}},
	},
}
