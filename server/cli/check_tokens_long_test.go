//go:build long

package cli

import (
	"strings"
	"testing"
)

const (
	lockWithCallersToken = `const Redis = require('ioredis');

const redis = new Redis();
const RELEASE = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0";
exports.acquireLock = async (key, token, ttlMs) => await redis.set(key, token, 'PX', ttlMs, 'NX') === 'OK';
exports.releaseLock = (key, token) => redis.eval(RELEASE, 1, key, token);
`
	constantTokenCaller = `const { acquireLock, releaseLock } = require('./lock.js');
const { rebuildPrices } = require('./services.js');

exports.refreshPrices = async () => {
  if (!await acquireLock('lock:prices', 'busy', 30000)) return;
  try { await rebuildPrices(); } finally { await releaseLock('lock:prices', 'busy'); }
};
`
)

func TestCheckReportsASharedTokenWhereItIsPassed(t *testing.T) {
	replace := strings.NewReplacer
	for name, c := range map[string]struct {
		files      map[string]string
		path, want string
	}{
		"a constant":       {map[string]string{"lock.js": lockWithCallersToken, "prices.js": constantTokenCaller}, ".", "prices.js:5"},
		"the caller alone": {map[string]string{"lock.js": lockWithCallersToken, "prices.js": constantTokenCaller}, "prices.js", "prices.js:5"},
		"a computed token": {map[string]string{
			"lock.js": lockWithCallersToken, "prices.js": replace("'busy'", "'p' + process.pid").Replace(constantTokenCaller),
		}, ".", "prices.js:5"},
		"the lock's own constant": {map[string]string{
			"lock.js": replace("key, token, 'PX'", "key, 'busy', 'PX'", "1, key, token", "1, key, 'busy'").Replace(lockWithCallersToken), "prices.js": constantTokenCaller,
		}, "prices.js", "lock.js:5"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(writeProject(t, c.files))
			if out := checkOutput(t, 1, c.path); !strings.Contains(out, c.want+": error: ") || strings.Count(out, ": error: ") != 1 {
				t.Errorf("want one error, at %s:\n%s", c.want, out)
			}
		})
	}
}

func TestCheckSeesTheReleaseOfSeveralKeys(t *testing.T) {
	out := checkOutput(t, 1, programFile(t, `import Redis from 'ioredis';
import { randomUUID } from 'node:crypto';
import { work, sleep } from 'lockstep';

const redis = new Redis(), token = randomUUID();
for (let i = 0; i < 30; i++) {
  const [[, n]] = await redis.multi().incr('lock:log').expire('lock:log', 10, 'NX').exec();
  if (n === 1) {
    await redis.set('lock:log:owner', token, 'EX', 10);
    try { await work(); } finally {
      if (await redis.get('lock:log:owner') === token) await redis.del('lock:log', 'lock:log:owner');
    }
    break;
  }
  await sleep(1000);
}
`))
	if !strings.Contains(out, "(owner-only-release)") || strings.Contains(out, "(release-after-work)") {
		t.Errorf("want an unsafe release, and not a missing one:\n%s", out)
	}
}

func TestCheckSaysThatFencingTokensAreEqual(t *testing.T) {
	expectOutput(t, []string{"check", programFile(t, `import Redis from 'ioredis';
import { randomUUID } from 'node:crypto';
import { work, sleep } from 'lockstep';

const redis = new Redis(), token = randomUUID();
const release = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0";
const fence = Number(await redis.get('generation:bill')) + 1;
while (!await redis.set('lock:bill', token, 'PX', 5000, 'NX')) await sleep(300);
await redis.set('generation:bill', fence);
try { await work({ fence }); } finally { await redis.eval(release, 1, 'lock:bill', token); }
`)}, 1, "Two holders get the same fencing token", "both got 1")
}
