//go:build long

package lockcheck

import (
	"slices"
	"testing"
)

func TestScheduledJobs(t *testing.T) {
	const (
		prologue = `import Redis from 'ioredis';
import { randomUUID } from 'node:crypto';
import { work } from 'lockstep';
const r = new Redis();
async function locked(key) {
  const token = randomUUID();
  if (!(await r.set(key, token, 'PX', 30000, 'NX'))) return;
  try { await work(); } finally {
    await r.eval("if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end", 1, key, token);
  }
}
`
		minute = "'cron:' + Math.floor(Date.now() / 60000)"
		day    = "'report:' + new Date().toISOString().slice(0, 10)"
	)
	claim := func(key, ttl string) string {
		return "if (await r.set(" + key + ", 1, " + ttl + "'NX')) await work();\nawait r.quit();"
	}
	for _, tt := range []struct {
		name, source string
		finding      ID // one expected finding, or "" if there must be none
		repeatsTick  bool
	}{
		{"a key per minute", claim(minute, "'EX', 3600, "), "", false},
		{"a key per day", claim(day, "'EX', 172800, "), "", false},
		{"a key per tick without a TTL", claim(minute, ""), ReleaseAfterWork, false},
		{"a fixed key that stays", claim("'lock:42'", "'EX', 30, "), ReleaseAfterWork, false},
		{"a released key per tick", "await locked(" + minute + ");\nawait r.quit();", MutualExclusion, true},
		{"a lock on an interval", "setInterval(() => locked('job'), 60000);", "", true},
		{"a lock that is used once", "await locked('job');\nawait r.quit();", "", false},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := check(t, prologue+tt.source)
			found := slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.ID == tt.finding })
			if tt.finding == "" && len(r.Findings) > 0 || tt.finding != "" && !found {
				t.Errorf("got %v, want %q", summarize(r), tt.finding)
			}
			if tt.finding == "" && !slices.Contains(r.Passed, MutualExclusion) {
				t.Errorf("%s did not pass", MutualExclusion)
			}
			if got := slices.ContainsFunc(r.Limits, func(l Limit) bool { return l.ID == "repeated-tick" }); got != tt.repeatsTick {
				t.Errorf("repeated-tick is listed: %v, want %v", got, tt.repeatsTick)
			}
		})
	}
}
