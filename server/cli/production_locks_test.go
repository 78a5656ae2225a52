package cli

import (
	"path/filepath"
	"strings"
	"testing"
)

func writeLock(t *testing.T, source string, edits ...string) string {
	t.Helper()
	return filepath.Join(writeProject(t, map[string]string{"lock.js": strings.NewReplacer(edits...).Replace(source)}), "lock.js")
}

func TestCheckListSemaphore(t *testing.T) {
	const refills = `export async function withPermit(redis, key, permits, fn) {
  if (!await redis.exists(key)) await redis.rpush(key, ...Array.from({ length: permits }, String));
  if (await redis.brpop(key, 10)) await fn().finally(() => redis.rpush(key, 'free'));
}
`
	expectOutput(t, []string{"check", "--verbose", writeLock(t, refills), "--permits", "2"}, 1, "3 clients work at once, with a limit of 2")
}

func TestClusterRefusalsSuggestNoDriver(t *testing.T) {
	const source = `import Redis from 'ioredis';
const redis = new Redis.Cluster(['n1'], {});
export async function withLock(name, fn) {
  if (await redis.eval("return redis.call('set', KEYS[1], 1, 'NX')", 2, 'lock:' + name, 'fence:' + name)) await fn();
}
`
	for want, file := range map[string]string{
		"same hash tag, as in lock:{42}": writeLock(t, source),
		"scaleReads option":              writeLock(t, source, "{})", "{ scaleReads: 'slave' })"),
	} {
		if out := expectOutput(t, []string{"check", "--verbose", file}, 2, want); strings.Contains(out, "Correct this driver") {
			t.Errorf("no driver can help:\n%s", out)
		}
	}
}
