package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/testenv"
)

// lockProgram writes a program whose own code starts at line 3.
func lockProgram(t *testing.T, source string) string {
	t.Helper()
	const prelude = `import Redis from 'ioredis'; import { id, work, sleep, enter, read, write, leave } from 'lockstep'; const r = new Redis();
const lock = async () => { while (!(await r.set('a', id, 'PX', 10000, 'NX'))) await sleep(200) }, unlock = () => r.eval("if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end", 1, 'a', id);
`
	file := filepath.Join(t.TempDir(), "program.js")
	mustSucceed(t, os.WriteFile(file, []byte(prelude+source), 0o600))
	return file
}

const (
	setnxInTransaction = `while (!(await r.multi().setnx('a', id).expire('a', 10).exec())[0][1]) await sleep(500); await work(); await unlock()`
	incrThenExpire     = `while (await r.incr('a') !== 1) await sleep(200); await r.expire('a', 10); await work(); await r.del('a')`

	crashOnEntry      = `--action {"when":{"kind":"enter","who":"A"},"crash":{"client":"A"}}`
	crashOnFirstReply = `--action {"when":{"kind":"send","who":"n1","node":"A"},"crash":{"client":"A"}}`
)

type briefCase struct{ name, source, flags, outcome, want, not string }

func runBriefCases(t *testing.T, cases []briefCase) {
	for _, tt := range cases {
		t.Run(tt.name, func(t *testing.T) {
			out, _ := runAndCapture(t, append([]string{"run", lockProgram(t, tt.source), "--brief"}, strings.Fields(tt.flags)...)...)
			if !strings.Contains(out, "verdict "+tt.outcome+",") || !strings.Contains(out, tt.want) || strings.Contains(out, tt.not) {
				t.Errorf("want %s with %q and without %q:\n%s", tt.outcome, tt.want, tt.not, out)
			}
		})
	}
}

func TestLockoutByResetTTL(t *testing.T) {
	testenv.Long(t)
	const reset = "B’s retries kept resetting the TTL of a, so A’s key could not expire"
	runBriefCases(t, []briefCase{
		{"no fault", setnxInTransaction, "", "ok", "one at a time", "stale write"},
		{"transaction", setnxInTransaction, crashOnEntry, "stuck", reset, "B has acquired"},
		{"script", `while (!(await r.eval("local ok = redis.call('setnx', KEYS[1], ARGV[1]) redis.call('expire', KEYS[1], 10) return ok", 1, 'a', id))) await sleep(500); await work(); await unlock()`,
			crashOnEntry, "stuck", reset, "B has acquired"},
		{"separate commands", `for (;;) { const ok = await r.setnx('a', id); await r.expire('a', 10); if (ok) break; await sleep(500) } await work(); await unlock()`,
			crashOnEntry, "stuck", reset, "B has acquired"},
		{"counter", `while ((await r.multi().incr('a').expire('a', 10).exec())[0][1] !== 1) await sleep(500); await work(); await r.del('a')`,
			crashOnEntry, "stuck", reset, "B has acquired"},
		{"the reply is ignored", `await r.multi().setnx('a', id).expire('a', 10).exec(); await work(); await unlock()`, "", "broken", "B started work without holding", "B has acquired"},
		{"a correct lock", `await lock(); await work(); await unlock()`, crashOnEntry, "stuck", "A crashed", "resetting"},
	})
}

func TestLockoutByPolling(t *testing.T) {
	testenv.Long(t)
	const forever = "B is blocked forever.\nA crashed at"
	runBriefCases(t, []briefCase{
		{"INCR", incrThenExpire, crashOnFirstReply, "stuck", forever, "until they expire"},
		{"INCR without a delay", strings.Replace(incrThenExpire, "await sleep(200)", "", 1), crashOnFirstReply, "stuck", forever, "hangs"},
		{"GET", `while (await r.get('a')) await sleep(200); await r.set('a', id); await sleep(50); await work(); await r.del('a')`,
			`--action {"at":"50ms","crash":{"client":"A"}}`, "stuck", forever, "hangs"},
		{"semaphore", `while (await r.incr('a') > 1) { await r.decr('a'); await sleep(200) } await work(); await r.decr('a')`, crashOnFirstReply, "stuck", "A crashes", "hangs"},
		{"a key that never appears", `while (!(await r.get('ready'))) await sleep(60000); await work()`, "", "stuck", "still blocked", "promise"},
		{"a timer that outlives the work", `await lock(); await work(); await unlock(); setInterval(() => r.get('a'), 60000)`, "", "error", "hangs", "blocked"},
		{"a heartbeat beside a hang", `setInterval(() => r.set('beat:' + id, Date.now()), 60000); await new Promise(() => {}); await work()`, "", "error", "hangs", "blocked"},
	})
}

func TestLockoutIsFoundBySearch(t *testing.T) {
	testenv.Long(t)
	for source, goal := range map[string]string{setnxInTransaction: "outcome(stuck)", incrThenExpire: "violated(deadlock)"} {
		out, _ := runAndCapture(t, "explore", lockProgram(t, source), "--faults", "crash", "--goal", goal, "--budget", "40")
		wantOutput(t, out, "Found a failure", "A crashes")
	}
}

func TestFencingOrderOfPrograms(t *testing.T) {
	const (
		counter = `await lock(); await work({ fence: await r.incr('n') }); await unlock()`
		warning = "fencing token is not greater"
		fenced  = "--set fencing=on "
		file    = "--world testdata/cases/reports/pair.yaml --set resources.invoice.kind=file"
	)
	runBriefCases(t, []briefCase{
		{"constant", `await lock(); await work({ fence: 1 }); await unlock()`, fenced, "ok", "B’s " + warning, "guarantee"},
		{"decreasing", `await lock(); enter(); await read(); await write({ fence: id == 'A' ? 2 : 1 }); leave(); await unlock()`, file, "ok", "B’s " + warning, "A’s " + warning},
		{"reused by one client", `if (id == 'A') for (const _ of [1, 2]) { await lock(); await work({ fence: 1 }); await unlock() }`, fenced, "ok", "A’s " + warning, "B’s " + warning},
		{"flushed counter", counter, fenced + `--set clients.B.start=2s --action {"at":"1s","flush":{"node":"n1"}}`, "ok", "B’s " + warning, "A’s " + warning},
		{"counter", counter, fenced, "ok", "one at a time", warning},
		{"two sections under one lock", `await lock(); const fence = await r.incr('n'); await work({ fence }); await work({ fence }); await unlock()`, fenced, "ok", "one at a time", warning},
		{"a stale holder enters late", `await lock(); const fence = await r.incr('n'); if (id == 'A') await sleep(15000); await work({ fence }); await unlock()`,
			fenced, "ok", "B and A held the lock", warning},
	})
}

func TestSearchNamesCauseAndLine(t *testing.T) {
	testenv.Long(t)
	const semaphore = `const script = "local t = redis.call('time') local now = t[1] + t[2] / 1e6 redis.call('zremrangebyscore', KEYS[1], '-inf', now - 2) if redis.call('zcard', KEYS[1]) < 1 then return redis.call('zadd', KEYS[1], now, ARGV[1]) end";
while (!(await r.eval(script, 1, 'sem', id))) await sleep(200);
await work(); await r.zrem('sem', id)`
	for _, tt := range []struct {
		source, faults string
		want           []string
	}{
		{"for (let i = 0; i < 10 && !(await r.set('a', id, 'PX', 10000, 'NX')); i++) await sleep(200);\nawait work(); await unlock()", "delay --budget 100",
			[]string{"B entered the critical section at line 4, although its request for the lock at line 3 had not succeeded."}},
		{semaphore, "pause --budget 200", []string{"A paused in the critical section", "B removed A’s entry from sem", "A was admitted by its command on sem at line 4."}},
		{`await new Redis({ commandTimeout: 100 }).set('a', id, 'NX').then(() => work()); process.exit()`, "partition --goal violated(double-vote) --budget 20", []string{"--goal 'outcome(error)'"}},
	} {
		out, _ := runAndCapture(t, append([]string{"explore", lockProgram(t, tt.source), "--faults"}, strings.Fields(tt.faults)...)...)
		wantOutput(t, out, tt.want...)
	}
}

func TestBriefStaysBrief(t *testing.T) {
	for _, tt := range []struct{ source, flags, want string }{
		{`for (let i = 0; i < 40; i++) { await lock(); await work(); await unlock(); await sleep(1000) }`, `--action {"at":"30s","flush":{"node":"n2"}}`, "Action 1"},
		{`for (let i = 0; i < 50; i++) console.log('retry', i); await work(); r.disconnect()`, "", "charged again"},
	} {
		out, _ := runAndCapture(t, append([]string{"run", lockProgram(t, tt.source), "--brief"}, strings.Fields(tt.flags)...)...)
		wantOutput(t, out, tt.want, "Run without --brief")
		const legendLines = 5
		if lines := strings.Count(out, "\n"); lines > 42+legendLines || strings.Count(out, "prints: retry") > 2 {
			t.Errorf("%d lines:\n%s", lines, out)
		}
	}
}
