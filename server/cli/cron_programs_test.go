//go:build long

package cli

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestCronPrograms simulates common ways to schedule a job, with B 400 ms behind A.
func TestCronPrograms(t *testing.T) {
	const (
		minute = "Math.floor(Date.now() / 60000)"
		pause  = ` --action {"when":{"kind":"exec","who":"A"},"pause":{"client":"A","for":"70s"}}`

		// Each service stops after five minutes, unless it clears this timer.
		prologue = `import Redis from 'ioredis';
import { id, work, sleep } from 'lockstep';
const r = new Redis();
const stop = setTimeout(() => process.exit(0), 310000);
const claim = (key, ms = 3600000) => r.set(key, id, 'PX', ms, 'NX');
`
		leader = `let leader = false;
const renew = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('pexpire', KEYS[1], 15000) end return 0";
setInterval(async () => { leader = !!(await (leader ? r.eval(renew, 1, 'leader', id) : claim('leader', 15000))); }, 5000);
setInterval(() => { if (leader) work(); }, 60000);`
		polling = `const now = () => new Date().toISOString().slice(0, 16);
let last = now();
setInterval(async () => { if (last !== now() && await claim('cron:' + (last = now()))) await work(); }, 1000);`
	)
	each := func(job string) string { return "setInterval(async () => {\n" + job + "\n}, 60000);" }
	minimumHold := func(ms string) string {
		return each(`const until = Date.now() + ` + ms + `;
if (!(await claim('job', 50000))) return;
try { await work(); } finally { await (until > Date.now() ? r.pexpire('job', until - Date.now()) : r.del('job')); }`)
	}
	for _, tt := range []struct{ name, source, args, outcome, want string }{
		{"a key per tick", each("if (await claim('cron:' + " + minute + ")) await work();"), "", "ok", "A runs tick 6"},
		{"a scheduler that polls the clock", polling, "", "ok", "A runs tick 6"},
		{"a counter per tick, forever", "clearTimeout(stop);\nconst every = 6 * 3600000;\nsetInterval(async () => { if (await r.incr('runs:' + Math.floor(Date.now() / every)) === 1) await work(); }, every);", " --set resources.digest.every=6h", "ok", "kept starting new cycles"},
		{"a timer that fires early", "for (let n = 1; n < 4; n++) { await sleep(id === 'A' && n === 2 ? 58000 : 60000);\nif (await claim('cron:' + Math.round(Date.now() / 60000))) await work(); }", "", "ok", "A runs tick 4"},
		{"a delay after the claim", each("if (await claim('cron:' + " + minute + ")) { if (Date.now() % 120000 < 60000) await sleep(70000); await work(); }"), "", "ok", "A runs tick 3"},
		{"a pause after the claim, with a heartbeat", "setInterval(() => {}, 1000);\n" + each("if (await r.sadd('ran', "+minute+")) await work();"), pause, "ok", "A runs tick 2"},
		{"a blocking pop as the timer", "for (let n = 0; n < 3; n++) { await r.blpop('wake', 60); if (await r.sadd('ran', " + minute + ")) await work(); }", "", "ok", "runs tick 4"},
		{"a minimum hold", minimumHold("5000"), "", "ok", "A runs tick 6"},
		{"a leader", leader, "", "ok", "A runs tick 6"},
		{"a leader that crashes between ticks", leader, ` --action {"at":"70s","crash":{"client":"A"}}`, "ok", "B runs tick 3"},

		{"a prompt release", each("if (await claim('job')) try { await work(); } finally { await r.del('job'); }"), "", "broken", "A ran the tick and released the lock"},
		{"a released key per tick", each("const k = 'cron:' + " + minute + ";\nif (await claim(k)) try { await work(); } finally { await r.del(k); }"), "", "broken", "A ran the tick and released the lock"},
		{"a short minimum hold", minimumHold("200"), "", "broken", "its key expired"},
		{"a short TTL", each("if (await claim('cron:' + " + minute + ", 300)) await work();"), "", "broken", "its key expired"},
		{"the present time in the key", each("if (await claim('cron:' + Date.now())) await work();"), "", "broken", "B then acquired a different key"},
		{"the host in the key", each("if (await claim(id + ':' + " + minute + ")) await work();"), "", "broken", "B then acquired a different key"},
		{"one client with two keys", "if (id === 'A') for (const k of ['a', 'b']) if (await claim(k)) await work();\nprocess.exit(0);", "", "broken", "A then acquired a different key"},
		{"a marker that is read and then set", each("const k = 'done:' + " + minute + ";\nif (!(await r.get(k))) { await work(); await r.set(k, 1); }"), " --set clients.A.work.takes=1s", "broken", "ran twice"},
		{"a leader that hangs", strings.Replace(leader, "if (leader) work();", "if (leader && !globalThis.done) globalThis.done = work();", 1), "", "stuck", "B"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "job.js")
			if err := os.WriteFile(path, []byte(prologue+tt.source), 0o600); err != nil {
				t.Fatal(err)
			}
			args := strings.Fields("--lang en --world testdata/cases/reports/tick.yaml --set resources.digest.kind=cron" + tt.args)
			var out bytes.Buffer
			Run(t.Context(), append([]string{"run", path}, args...), &out, &out)
			if text := out.String(); !strings.Contains(text, "\nverdict "+tt.outcome+",") || !strings.Contains(text, tt.want) {
				t.Errorf("want %s with %q, got:\n%s", tt.outcome, tt.want, text[max(0, len(text)-2000):])
			}
		})
	}
}
