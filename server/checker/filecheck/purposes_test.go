package filecheck

import (
	"slices"
	"strings"
	"testing"

	"lockstep/server/checker/requirements"
	"lockstep/server/testing/testenv"
)

// The parts of the programs in [testPurposes].
const (
	purposesPrelude = `import Redis from 'ioredis';
import { gateway } from 'shop';
const redis = new Redis(), IF_OWNER = "if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end return ";
const UNLOCK = IF_OWNER + "redis.call('del', KEYS[1])", RENEW = IF_OWNER + "redis.call('expire', KEYS[1], 20)";
`
	acquireAnyKey = `export async function acquireLock(key, ttl = 20) {
  const token = crypto.randomUUID();
  return (await redis.set(key, token, 'EX', ttl, 'NX')) === 'OK' ? token : null;
}
`
	lockAnyKey   = acquireAnyKey + "export async function releaseLock(key, token) { await redis.eval(UNLOCK, 1, key, token); }\n"
	redisSet     = "export async function redisSet(key, value, ttl = 900) { await redis.setex(key, ttl, value); }\n"
	redisDel     = "export async function redisDel(key) { await redis.del(key); }\n"
	redisIncr    = "export async function redisIncr(key) { return await redis.incr(key); }\n"
	stillWorking = "export async function stillWorking(key) { await redis.expire(key, 20); }\n"

	lockWithFlag = `const lockKey = (site) => 'build:lock:' + site, dirtyKey = (site) => 'build:dirty:' + site;
export const buildLock = {
  async acquire(site) { const token = crypto.randomUUID(); return (await redis.set(lockKey(site), token, 'EX', 60, 'NX')) && token; },
  async release(site, token) { await redis.eval(UNLOCK, 1, lockKey(site), token); },
  async markDirty(site, scope) {
    if (scope === 'all') await redis.set(dirtyKey(site), 'all', 'EX', 300);
    else await redis.set(dirtyKey(site), 'changed', 'EX', 300, 'NX');
  },
  async takeDirty(site) { return await redis.getdel(dirtyKey(site)); },
};`
	busyWrapper = `export async function track(id, fn) {
  await redis.set('busy:' + id, '1', 'EX', 60);
  try { return await fn(); } finally { await redis.del('busy:' + id); }
}`
)

// callerThatRuns returns a caller of lockAnyKey that runs some statements under the lock.
func callerThatRuns(statements string) string {
	return `export async function pay(id) {
  const key = 'lock:pay:' + id, token = await acquireLock(key);
  if (!token) return;
  let timer;
  try { ` + statements + ` await gateway.charge(id); } finally { clearInterval(timer); await releaseLock(key, token); }
}`
}

// withPrefix makes the Redis calls of a source add a prefix to their key.
func withPrefix(prefix, source string) string {
	key := "'" + prefix + "' + key"
	return strings.NewReplacer("set(key", "set("+key, "setex(key", "setex("+key, "expire(key", "expire("+key,
		"del(key", "del("+key, "1, key", "1, "+key).Replace(source)
}

func TestPurposes(t *testing.T) { testPurposes(t, testenv.Chosen) }

// A function beside a lock is blamed only if the code shows it to be a part of that lock.
func testPurposes(t *testing.T, part testenv.Part) {
	const (
		passes       = ""
		notExclusive = "mutual exclusion is not checked"
	)
	table := testenv.NewTable(t, part, "a cache write", "a TTL for any key", "a counter", "a flag")
	for _, tt := range []struct {
		name, source string
		want         string // as in [verdictOf]
		guess        string // what the warning must name
	}{
		{name: "a cache write", source: lockAnyKey + redisSet, want: passes},
		{name: "a cache write beside a token called value", source: strings.ReplaceAll(lockAnyKey, "token", "value") + redisSet, want: passes},
		{name: "a cache write in the lock's namespace", source: withPrefix("app:", lockAnyKey+redisSet), want: notExclusive},
		{name: "a cache write called refresh", source: lockAnyKey + strings.Replace(redisSet, "redisSet", "refreshCache", 1), want: passes},
		{name: "a cache write of JSON", source: lockAnyKey + strings.Replace(redisSet, "ttl, value", "ttl, JSON.stringify(value)", 1), want: passes},
		{name: "a cache write under the lock", source: lockAnyKey + redisSet + callerThatRuns("await redisSet('page:' + id, 'x');"), want: passes},
		{name: "a cache write beside a plain DEL", source: acquireAnyKey + strings.Replace(redisDel, "redisDel", "releaseLock", 1) + redisSet, want: "owner-only-release"},
		{name: "a write that is named as a renewal", source: lockAnyKey + strings.Replace(redisSet, "redisSet", "extendLock", 1), want: "owner-only-renewal"},
		{name: "a write that builds the lock's key", source: withPrefix("lock:", lockAnyKey+redisSet), want: "owner-only-renewal"},
		{name: "a write of the token", source: lockAnyKey + strings.ReplaceAll(redisSet, "value", "token"), want: "owner-only-renewal?", guess: "redisSet("},
		{name: "a write with which a caller renews", source: lockAnyKey + redisSet + callerThatRuns("await redisSet(key, token, 20);"), want: "owner-only-renewal"},
		{name: "a write on a caller's timer", source: lockAnyKey + redisSet + callerThatRuns("timer = setInterval(() => redisSet(key, token, 20), 5000);"), want: "owner-only-renewal"},
		{name: "a write with which a caller may steal", source: lockAnyKey + redisSet + callerThatRuns("if (await redis.get('on')) await redisSet(key, 'x');"), want: notExclusive},

		{name: "a TTL for any key", source: lockAnyKey + stillWorking, want: "owner-only-renewal?", guess: "stillWorking("},
		{name: "a TTL for a session", source: lockAnyKey + strings.Replace(stillWorking, "stillWorking", "extendSession", 1), want: "owner-only-renewal?", guess: "extendSession("},
		{name: "a TTL for a session's own key", source: withPrefix("lock:", lockAnyKey) + "export const extendSession = (id, seconds) => redis.expire('session:' + id, seconds);", want: "timely-renewal?", guess: "extendSession("},
		{name: "a TTL on a timer", source: lockAnyKey + "export const showOnline = (key) => setInterval(() => redis.expire(key, 30), 5000);", want: "owner-only-renewal?", guess: "showOnline("},
		{name: "a TTL for the lock's key", source: withPrefix("lock:", lockAnyKey+stillWorking), want: "owner-only-renewal"},
		{name: "a TTL that a caller sets", source: lockAnyKey + stillWorking + callerThatRuns("await stillWorking(key);"), want: "owner-only-renewal"},
		{name: "a TTL on a caller's timer", source: lockAnyKey + stillWorking + callerThatRuns("timer = setInterval(() => stillWorking(key), 5000);"), want: "owner-only-renewal"},

		{name: "a DEL of any key", source: acquireAnyKey + redisDel, want: "owner-only-release?", guess: "redisDel()"},
		{name: "a DEL of the lock's key", source: withPrefix("lock:", acquireAnyKey+redisDel), want: "owner-only-release"},
		{name: "a DEL with which a caller releases", source: acquireAnyKey + redisDel + strings.Replace(callerThatRuns(""), "releaseLock(key, token)", "redisDel(key)", 1), want: "owner-only-release"},
		{name: "a DEL beside a lock without a TTL", source: strings.Replace(acquireAnyKey, "'EX', ttl, ", "", 1) + redisDel, want: "crash-recovery owner-only-release?"},

		{name: "another timer's stop function", want: "renewal-stops?", guess: "stopPolling()", source: lockAnyKey + `let poller;
export function stopPolling() { clearInterval(poller); }
export const startWatchdog = (key, token) => setInterval(() => redis.eval(RENEW, 1, key, token).catch(() => {}), 5000);`},
		{name: "a broken stop function", want: "renewal-stops", source: lockAnyKey + `let poller;
export function stopWatchdog() { clearInterval(poller); }
export const startWatchdog = (key, token) => setInterval(() => redis.eval(RENEW, 1, key, token).catch(() => {}), 5000);`},

		{name: "a wrapper that sets a flag", source: busyWrapper, want: "mutual-exclusion?", guess: "track()"},
		{name: "a wrapper that tests its flag", source: strings.Replace(busyWrapper, "{\n", "{\n  if (await redis.get('busy:' + id)) return;\n", 1), want: "mutual-exclusion"},
		{name: "a lock without NX", source: strings.ReplaceAll(busyWrapper, "busy:", "lock:"), want: "mutual-exclusion"},

		{name: "a counter", source: lockAnyKey + redisIncr, want: passes},
		{name: "a counter with a TTL", source: lockAnyKey + "export async function hit(key) { if (await redis.incr(key) === 1) await redis.expire(key, 60); }", want: passes},
		{name: "a counter that the lock falls back on", source: redisIncr + strings.Replace(lockAnyKey, "{\n", "{\n  if (await redis.get('old')) return await redisIncr(key) === 1;\n", 1), want: notExclusive},

		{name: "a flag", source: lockWithFlag, want: passes},
		{name: "a flag in the lock's key", source: strings.ReplaceAll(lockWithFlag, "set(dirtyKey", "set(lockKey"), want: notExclusive},
		{name: "a flag that decides something", source: strings.Replace(lockWithFlag, "else await", "else return await", 1), want: notExclusive},
		{name: "a flag beside a plain DEL", source: strings.Replace(lockWithFlag, "eval(UNLOCK, 1, lockKey(site), token)", "del(lockKey(site))", 1), want: "owner-only-release"},
	} {
		table.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			outcome, err := check(t, Job{Program: must(pack(t, map[string]string{"lock.mjs": purposesPrelude + tt.source}, "lock.mjs"))})
			if err != nil {
				t.Fatal(explain(err))
			}

			r := outcome.Report
			got := verdictOf(r)
			unchecked := slices.Contains(notChecked(r), requirements.MutualExclusion) || len(outcome.Scope.Unrun) > 0
			if len(r.Findings) == 0 && unchecked {
				got = notExclusive
			}
			if got != tt.want {
				t.Fatalf("got %q, want %q", got, tt.want)
			}
			if tt.guess == "" {
				return
			}
			fix := english(r.Findings[0].Fix)
			if _, question, _ := strings.Cut(fix, "had to guess."); !strings.Contains(question, tt.guess) {
				t.Errorf("the advice is %q, want it to name %s", fix, tt.guess)
			}
		})
	}
}

func TestAnEarlyExitIsNotTakenForAMissingAwait(t *testing.T) {
	const job = purposesPrelude + `export async function collect() {
  const today = new Date(), key = 'lock:' + today.toISOString().slice(0, 10);
  if (!(await redis.set(key, crypto.randomUUID(), 'EX', 1800, 'NX'))) return;
  if (today.getMonth() === 0) return;
  await gateway.charge();
}`
	for _, tt := range []struct{ name, source, want string }{
		{"a test of the date", job, "lock:2027-01-15, but the condition at line 8 ended the call before it awaited any work. The simulated clock starts at 2027-01-15"},
		{"an inverted test of the reply", strings.Replace(job, "(!(await", "((await", 1), "the condition at line 7 ended the call"},
		{"a missing await", strings.NewReplacer("=== 0", "=== 7", "await gateway", "gateway").Replace(job), "add the missing await"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			_, err := check(t, Job{Program: must(pack(t, map[string]string{"job.mjs": tt.source}, "job.mjs"))})
			if err == nil {
				t.Fatal("the job got a verdict, want a refusal")
			}
			if got := explain(err); !strings.Contains(got, tt.want) {
				t.Errorf("got %q, want %q", got, tt.want)
			}
		})
	}
}
