package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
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

func TestFencingOrderOfPrograms(t *testing.T) {
	const (
		counter = `await lock(); await work({ fence: await r.incr('n') }); await unlock()`
		warning = "fencing token is not greater"
		fenced  = "--set fencing=on "
		file    = "--world testdata/cases/reports/pair.yaml --set resources.invoice.kind=file"
	)
	cases := []briefCase{
		{"constant", `await lock(); await work({ fence: 1 }); await unlock()`, fenced, "guarded", "B’s token 1, which was no higher", "guarantee"},
		{"decreasing", `await lock(); enter(); await read(); await write({ fence: id == 'A' ? 2 : 1 }); leave(); await unlock()`, file, "ok", "B’s " + warning, "A’s " + warning},
		{"reused by one client", `if (id == 'A') for (const _ of [1, 2]) { await lock(); await work({ fence: 1 }); await unlock() }`, fenced, "ok", "A’s " + warning, "B’s " + warning},
		{"flushed counter", counter, fenced + `--set clients.B.start=2s --action {"at":"1s","flush":{"node":"n1"}}`, "guarded", "B’s token 1, which was no higher", "A’s token"},
		{"counter", counter, fenced, "ok", "one at a time", warning},
		{"two sections under one lock", `await lock(); const fence = await r.incr('n'); await work({ fence }); await work({ fence }); await unlock()`, fenced, "ok", "one at a time", warning},
		{"a stale holder enters late", `await lock(); const fence = await r.incr('n'); if (id == 'A') await sleep(15000); await work({ fence }); await unlock()`,
			fenced, "guarded", "A was fenced off", "no higher"},
	}
	runBriefCases(t, cases)
	for _, c := range cases { // the JSON has the rule exactly when the text blames a token
		out, _ := runAndCapture(t, append([]string{"run", lockProgram(t, c.source), "--format", "json"}, strings.Fields(c.flags)...)...)
		if got := strings.Contains(out, `"rule":"fencing-order"`); got != strings.Contains(c.want, "token") {
			t.Errorf("%s: fencing-order violated: %t", c.name, got)
		}
	}
}

func TestBriefStaysBrief(t *testing.T) {
	for _, tt := range []struct{ source, flags, want string }{
		{`for (let i = 0; i < 40; i++) { await lock(); await work(); await unlock(); await sleep(1000) }`, `--action {"at":"30s","flush":{"node":"n2"}}`, "Action 1"},
		{`for (let i = 0; i < 50; i++) console.log('retry', i); await work(); r.disconnect()`, "", "was charged twice"},
	} {
		out, _ := runAndCapture(t, append([]string{"run", lockProgram(t, tt.source), "--brief"}, strings.Fields(tt.flags)...)...)
		wantOutput(t, out, tt.want, "Run without --brief")
		const legendLines = 5
		if lines := strings.Count(out, "\n"); lines > 42+legendLines || strings.Count(out, "prints: retry") > 2 {
			t.Errorf("%d lines:\n%s", lines, out)
		}
	}
}
