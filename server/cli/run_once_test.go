//go:build long

package cli

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestCronTicksAndSIGTERM(t *testing.T) {
	dir := t.TempDir()
	program := func(name, body string) string {
		path := filepath.Join(dir, name+".js")
		const imports = "import Redis from 'ioredis';\nimport { id, work, sleep } from 'lockstep';\nconst r = new Redis();\n"
		if err := os.WriteFile(path, []byte(imports+body), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	const (
		cases   = "testdata/cases/reports/"
		cron    = " --set resources.digest.kind=cron"
		ticks   = " --world " + cases + "tick.yaml" + cron
		pair    = " --world " + cases + "pair.yaml"
		sigterm = ` --action {"at":"1s","terminate":{"client":"A","grace":"1s"}}`
		locked  = "while (!(await r.set('k', id, 'PX', 20000, 'NX'))) await sleep(200);\ntry { await work(); } finally { await r.del('k'); }\nawait r.quit();"
		early   = "process.on('SIGTERM', () => r.del('k'));\n" + locked
	)
	everyMinute := func(round string) string {
		return "for (let i = 0; i < 3; i++) {\nconst tick = Math.floor(Date.now() / 60000);\n" + round + "\nawait sleep(60000);\n}\nawait r.quit();"
	}
	for _, tt := range []struct{ name, args, outcome, want, not string }{
		{"a prompt release", cases + "tick.yaml" + cron, "broken", "A ran the tick and released the lock", "at fault"},
		{"a program's minimum hold", cases + "keep-a-while.js" + ticks, "ok", "digest ran at most once per tick", "orphan"},
		{"a minimum hold", "cron-twice --set lock.min_hold=5s", "ok", "deliberately leaves it", "orphan"},
		{"a short minimum hold", "cron-twice --set lock.min_hold=1500ms", "broken", "its key expired at 1.5 s", "orphan"},
		{"Redlock with a minimum hold", "cron-twice --set lock.min_hold=5s --set lock.kind=redlock", "ok", "B gave up", "orphan"},
		{"a key per tick", "cron-twice --set lock.per_tick=true", "ok", "lock:digest:1", "orphan"},
		{"the next tick", "cron-twice --set lock.per_tick=true --set lock.ttl=1h --set clients.B.start=61s", "ok", "B runs tick 2", "orphan"},
		{"a program's key per tick", program("per-tick", everyMinute("if (await r.set('k' + tick, id, 'PX', 600000, 'NX')) await work();")) + ticks, "ok", "A runs tick 3", "orphan"},
		{"a program's prompt release", program("prompt", everyMinute("if (await r.set('k', id, 'PX', 9000, 'NX')) { await work(); await r.del('k'); }")) + ticks, "broken", "A ran the tick and released the lock", "orphan"},
		{"a unique tick", "paused-leader --set resources.digest.guard=unique-constraint", "guarded", "duplicate write was rejected", "ran twice"},

		{"a handler that exits", cases + "polite-stop.js" + pair + sigterm, "ok", "A and B held the lock one at a time", "SIGKILL"},
		{"no handler", program("none", locked) + pair + sigterm, "stuck", "A had no SIGTERM handler", "SIGKILL"},
		{"a removed handler", program("removed", "const f = () => {};\nprocess.on('SIGTERM', f).off('SIGTERM', f);\n"+locked) + pair + sigterm, "stuck", "A had no SIGTERM handler", "SIGKILL"},
		{"an ignored signal", program("ignored", "process.on('SIGTERM', (s, n) => console.log('got', s, n));\n"+locked) + pair + sigterm, "stuck", "got SIGTERM 15", "had no SIGTERM"},
		{"a paused handler", cases + "polite-stop.js" + pair + ` --action {"at":"500ms","pause":{"client":"A","for":"5s"}}` + sigterm, "stuck", "A outlasted its grace period", "had no SIGTERM"},
		{"a raised signal", program("raised", "process.once('SIGTERM', async () => { await r.del('k'); process.kill(process.pid, 'SIGTERM'); });\n"+locked) + pair + sigterm, "ok", "one at a time", "SIGKILL"},
		{"a program's early release", program("early", early) + pair + ` --action {"at":"1s","terminate":{"client":"A"}}`, "broken", "released the lock while its work was still running", "SIGKILL"},
		{"a release before a slow exit", program("slow", "process.on('SIGTERM', async () => { await r.del('k'); await sleep(5000); process.exit(0); });\n"+locked) + pair + ` --action {"at":"1s","terminate":{"client":"A"}}`, "broken", "released the lock while its work was still running", "SIGKILL"},
		{"a handler that drains", program("drains", "const job = (async () => {\n"+locked+"\n})();\nprocess.on('SIGTERM', async () => { await job; process.exit(0); });") + pair + ` --action {"at":"1s","terminate":{"client":"A"}}`, "ok", "one at a time", "SIGKILL"},
		{"an exit before the release", program("abrupt", "process.on('SIGTERM', () => process.exit(0));\n"+locked) + pair + sigterm, "stuck", "B was delayed", "SIGKILL"},
		{"a waiter that deletes the key", cases + "polite-stop.js" + pair + ` --action {"at":"1s","terminate":{"client":"B"}}`, "ok", "B deleted", "SIGKILL"},
		{"stop", "deploy --set lock.on_sigterm=stop", "ok", "A abandoned its work at 2 s", "orphan"},
		{"finish", "deploy --set lock.on_sigterm=finish", "ok", "A adds a line", "abandoned"},
		{"finish too slowly", "deploy --set lock.on_sigterm=finish --set faults.0.terminate.grace=2s", "stuck", "was killed at 4 s", "had no SIGTERM"},
		{"release", "deploy --set lock.on_sigterm=release", "broken", "released the lock while its work was still running", "SIGKILL"},
		{"a waiting client", "deploy --set lock.on_sigterm=stop --set faults.0.terminate.client=B", "ok", "B stops waiting for the lock", "SIGKILL"},
		{"a finished client", `cron-twice --action {"at":"1500ms","terminate":{"client":"A"}}`, "broken", "its process is not running", "dies at once"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			var out bytes.Buffer
			Run(t.Context(), strings.Fields("run --lang en "+tt.args), &out, &out)
			if text := out.String(); !strings.Contains(text, "\nverdict "+tt.outcome+",") || !strings.Contains(text, tt.want) || strings.Contains(text, tt.not) {
				t.Errorf("want %s with %q and without %q, got:\n%s", tt.outcome, tt.want, tt.not, text[max(0, len(text)-1500):])
			}
		})
	}
	for _, tt := range []struct{ name, args, want string }{
		{"the search sends SIGTERM", "explore " + program("early", early) + pair + " --faults terminate", "receives SIGTERM"},
		{"no ticks", "run deploy --set lock.per_tick=true", "cron"},
		{"both repairs", "run cron-twice --set lock.per_tick=true --set lock.min_hold=1s", "whole TTL"},
		{"a lock without a TTL", "run cron-twice --set lock.kind=setnx --set lock.min_hold=1s", "setpx, token, watchdog or redlock"},
	} {
		var out bytes.Buffer
		if status := Run(t.Context(), strings.Fields(tt.args), &out, &out); status == exitOK || !strings.Contains(out.String(), tt.want) {
			t.Errorf("%s: status %d, want %q in:\n%s", tt.name, status, tt.want, &out)
		}
	}
}
