package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// hiddenCaller calls its lock on line 11, in a loop over a set that is empty in a check.
const hiddenCaller = `import Redis from 'ioredis';
const redis = new Redis(), UNLOCK = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end";
async function withLock(key, fn) {
  const token = crypto.randomUUID();
  if (!(await redis.set(key, token, 'PX', 5000, 'NX'))) return;
  try { await fn(); } finally { await redis.eval(UNLOCK, 1, key, token); }
}
export async function billAll() {
  for (const id of await redis.smembers('due')) {
    // COMMENT
    await withLock('lock:' + id, () => fetch('https://pay.example/' + id));
  }
}`

func TestCheckDoesNotPassACallThatNeverRan(t *testing.T) {
	t.Parallel()
	const listed = "the call of withLock() on line 11, with the key 'lock:' + id"
	for name, tt := range map[string]struct {
		inFolder bool
		comment  string
		flags    []string
		status   int
		want     string
	}{
		"a named file":        {status: exitUsage, want: "my.js:11: This call of withLock() gives the lock a key but never ran"},
		"JSON":                {flags: []string{"--format", "json"}, status: exitUsage, want: `"line":11,"function":"withLock()","key":"'lock:' + id"`},
		"SARIF":               {flags: []string{"--format", "sarif"}, status: exitUsage, want: listed},
		"an accepted call":    {comment: "lockstep-allow mutual-exclusion", flags: []string{"--strict"}, status: exitOK, want: listed},
		"a folder":            {inFolder: true, status: exitOK, want: "but the check is incomplete"},
		"a folder's --strict": {inFolder: true, flags: []string{"--strict"}, status: exitFailed, want: listed},
	} {
		t.Run(name, func(t *testing.T) {
			path := programFile(t, strings.Replace(hiddenCaller, "COMMENT", tt.comment, 1))
			if tt.inFolder {
				path = filepath.Dir(path)
			}
			expectOutput(t, append([]string{"check", path}, tt.flags...), tt.status, tt.want)
		})
	}
}

func TestCheckBlamesAnEmptyLoopForAMissedLock(t *testing.T) {
	t.Parallel()
	file := programFile(t, `import Redis from 'ioredis';
const redis = new Redis();
export async function billAll() {
  for (const id of await redis.smembers('due')) {
    if (!(await redis.set('lock:' + id, 1, 'PX', 5000, 'NX'))) continue; // lockstep-allow mutual-exclusion
    await fetch('https://pay.example/' + id);
    await redis.del('lock:' + id);
  }
}`)
	expectOutput(t, []string{"check", file}, exitUsage, "my.js:5: This call may acquire a lock, but it is in a loop")
	expectOutput(t, []string{"check", file}, exitUsage, "A lockstep-allow comment has no effect here")
}

// lockFunctions is a correct lock, as a wrapper and as a pair.
const lockFunctions = `import Redis from 'ioredis';
import { pay } from 'payments';
const redis = new Redis(), UNLOCK = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end";
async function acquire(key, ttl) {
  const token = crypto.randomUUID();
  return (await redis.set(key, token, 'PX', ttl, 'NX')) && token;
}
const release = (key, token) => redis.eval(UNLOCK, 1, key, token);
async function withLock(key, ttl, fn) {
  const token = await acquire(key, ttl);
  if (!token) return;
  try { await fn(); } finally { await release(key, token); }
}
`

func TestCheckJudgesTheBodyOfAnEmptyLoopOnceItIsAFunction(t *testing.T) {
	t.Parallel()
	const (
		body   = "{\n  await withLock('lock:' + id, 5000, () => pay(id));\n}"
		whole  = "async function one(id) " + body
		passed = "The lock passed"
		missed = "This call of one() gives the lock a key but never ran"
	)
	for name, tt := range map[string]struct {
		function, call string
		status         int
		want           string
	}{
		"an item":              {whole, "await one(id)", exitOK, passed},
		"an exported function": {"export " + whole, "await one(id.invoice)", exitOK, passed},
		"a parameter too":      {"async function one(id, shop) " + body, "await one(id, shop)", exitOK, passed},
		"a broken function":    {strings.Replace(whole, "() => pay(id)", "async () => { await pay(id); await redis.del('lock:' + id); }", 1), "await one(id)", exitFailed, "owner-only-release"},
		"a computed key":       {whole, "await one(id + Math.random())", exitUsage, missed},
		"a fallback":           {whole, "try { await one(id); } catch { await pay(id); }", exitUsage, missed},
		"a computed variable":  {whole + "\nconst key = Math.random();", "await one(key)", exitUsage, missed},
		"the caller's TTL":     {"async function one(id, ttl = 5000) " + strings.Replace(body, "5000", "ttl", 1), "await one(id, 30)", exitUsage, missed},
		"a TTL in the data":    {"async function one(id, ttl) " + strings.Replace(body, "5000", "ttl", 1), "await one(id.invoice, id.ttl)", exitUsage, missed},
		"the caller's work":    {"export const one = (id, fn) => withLock('lock:' + id, 5000, fn);", "await one(id, () => { pay(id); })", exitUsage, missed},
		"an ignored result":    {"export const one = (id) => acquire('lock:' + id, 5000);", "await one(id);\nawait pay(id)", exitUsage, "never ran"},
	} {
		t.Run(name, func(t *testing.T) {
			loop := "\nexport async function billAll(shop) {\nfor (const id of await redis.smembers('due')) {\n" + tt.call + ";\n}\n}"
			expectOutput(t, []string{"check", programFile(t, lockFunctions+tt.function+loop)}, tt.status, tt.want)
		})
	}
}

func TestCheckExcusesOnlyALoopOverAListFromOutside(t *testing.T) {
	t.Parallel()
	const (
		one    = "async function one(id) {\n  await withLock('lock:' + id, 5000, () => pay(id));\n}\n"
		due    = "const due = await redis.smembers('due');\n"
		unique = "due.map((id) => id + Math.random())"
	)
	for name, tt := range map[string]struct {
		before, list string
		status       int
	}{
		"a reply in a variable": {due, "due", exitOK},
		"a parameter":           {"", "shop.invoices", exitOK},
		"the arguments":         {"", "process.argv.slice(2)", exitOK},
		"a mapped list":         {due, unique, exitUsage},
		"an awaited map":        {due, "await Promise.all(" + unique + ")", exitUsage},
		"the user's function":   {due + "const keys = async () => " + unique + ";\n", "await keys()", exitUsage},
		"a filled list":         {due + "const keys = [];\nfor (const each of due) keys.push(each + Math.random());\n", "keys", exitUsage},
	} {
		t.Run(name, func(t *testing.T) {
			loop := "export async function billAll(shop) {\n" + tt.before + "for (const key of " + tt.list + ") await one(key);\n}"
			want := "The lock passed"
			if tt.status != exitOK {
				want = "This call of one() gives the lock a key but never ran"
			}
			expectOutput(t, []string{"check", programFile(t, lockFunctions+one+loop)}, tt.status, want)
		})
	}
}

func TestCheckExcusesOnlyALoopWhoseOutcomeIsIgnored(t *testing.T) {
	t.Parallel()
	const (
		one      = "async function one(id) {\n  await withLock('lock:' + id, 5000, () => pay(id));\n}\n"
		loop     = "for (const id of await redis.smembers('due')) await one(id);\n"
		all      = "async function all() {\n" + loop + "}\n"
		fallback = "for (const id of await redis.smembers('due')) await pay(id);\n"
		orElse   = "async function orElse(first) { try { await first(); } catch {\n" + fallback + "} }\n"
	)
	for name, tt := range map[string]struct {
		functions, body string
		status          int
	}{
		"a plain caller":       {all, "if (shop) await all();", exitOK},
		"a timer":              {"", "setTimeout(async () => {\n" + loop + "}, 10);", exitOK},
		"a try beside it":      {"", "try { await redis.ping(); } catch {}\n" + loop, exitOK},
		"a try around it":      {"", "try {\n" + loop + "} catch {\n" + fallback + "}", exitUsage},
		"a try in its caller":  {all, "try { await all(); } catch {\n" + fallback + "}", exitUsage},
		"a rejection handler":  {all, "await all().catch(async () => {\n" + fallback + "});", exitUsage},
		"a settled result":     {all, "const [r] = await Promise.allSettled([all()]);\nif (r.reason) " + fallback, exitUsage},
		"a wrapped callback":   {orElse, "await orElse(async () => {\n" + loop + "});", exitUsage},
		"a function passed on": {all + orElse, "await orElse(all);", exitUsage},
	} {
		t.Run(name, func(t *testing.T) {
			source := lockFunctions + one + tt.functions + "export async function billAll(shop) {\n" + tt.body + "\n}"
			want := "The lock passed"
			if tt.status != exitOK {
				want = "This call of one() gives the lock a key but never ran"
			}
			expectOutput(t, []string{"check", programFile(t, source)}, tt.status, want)
		})
	}
}

func TestCheckKnowsWhichCallsRanInABusyProgram(t *testing.T) {
	t.Parallel()
	const (
		maybe  = "const maybe = (id) => id && send(id); // lockstep-allow mutual-exclusion\n"
		hidden = "export async function billAll() {\nfor (const id of await redis.smembers('due')) await withLock('due:' + id, 5000, () => pay(id));\n}\n"
		missed = "my.js:16: This call of withLock() gives the lock a key but never ran"
	)
	for name, tt := range map[string]struct {
		functions, before string
		status            int
		want              string
	}{
		"many calls and one that never ran": {hidden, strings.Repeat("maybe();\n", 250), exitUsage, missed},
		"many calls on one line":            {"", strings.Repeat("maybe();", 600) + "\n", exitOK, "passed"},
		"too many calls":                    {hidden, strings.Repeat("maybe();\n", 600), exitUsage, "could not record which of its calls ran"},
	} {
		t.Run(name, func(t *testing.T) {
			send := "export async function send(id) {\n" + tt.before + "await withLock('lock:' + id, 5000, () => pay(id));\n}"
			expectOutput(t, []string{"check", programFile(t, lockFunctions+maybe+tt.functions+send)}, tt.status, tt.want)
		})
	}
}

func TestCheckSeesACallAfterTheConsoleIsFull(t *testing.T) {
	t.Parallel()
	file := programFile(t, lockFunctions+`import { work } from 'lockstep';
for (let i = 0; i < 250; i++) console.log(i);
await withLock('lock:invoice', 5000, work);`)
	expectOutput(t, []string{"check", file}, exitOK, "The lock passed")
}

func TestCheckShowsAMissingArgumentAsUndefined(t *testing.T) {
	t.Parallel()
	file := programFile(t, lockFunctions+`const id = process.argv[2];
if (!id) process.exit(2);
await withLock('lock:' + id, 5000, () => pay(id));`)
	expectOutput(t, []string{"check", file}, exitOK, "lock:undefined")
}

func TestCheckNamesUnawaitedWorkAndAnEarlyReadAsTheyAreWritten(t *testing.T) {
	t.Parallel()
	file := programFile(t, `import Redis from 'ioredis';
import db from './db.js';
const redis = new Redis(), UNLOCK = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end";
export async function refund(id) {
  if (await db.refund.exists(id)) return;
  const token = crypto.randomUUID();
  if (!(await redis.set('lock:' + id, token, 'PX', 5000, 'NX'))) return;
  try {
    fetch('https://pay.example/' + id);
    await db.refund.create(id);
  } finally {
    await redis.eval(UNLOCK, 1, 'lock:' + id, token);
  }
}`)
	const db = "import { Client } from 'database';\nexport default new Client();"
	mustSucceed(t, os.WriteFile(filepath.Join(filepath.Dir(file), "db.js"), []byte(db), 0o600))

	const unawaited = "the work on line 9, which is not awaited and may outlast the lock: fetch()"
	for format, want := range map[string][]string{
		"text":  {"db.refund.exists() runs before", unawaited + "\n    the work on line 10: db.refund.create()\n"},
		"json":  {`"id":"read-before-lock","severity":"warning"`, `"line":9,"function":"fetch()","unawaited":true`},
		"sarif": {"db.refund.exists() runs before", unawaited},
	} {
		t.Run(format, func(t *testing.T) { wantContains(t, checkOutput(t, exitOK, file, "--format", format), want...) })
	}
}

func TestAnEarlyReadCountsAsAWarningUnlessItIsAllowed(t *testing.T) {
	t.Parallel()
	checkOutput(t, exitFailed, readFirst, "--max-warnings", "0")
	checkOutput(t, exitOK, readFirst, "--max-warnings", "0", "--allow", "read-before-lock")
}

func TestCheckGivesARemedyOnce(t *testing.T) {
	t.Parallel()
	file := programFile(t, `import { createClient } from 'redis';
const redis = await createClient().connect();
export const acquire = (key, token) => redis.set(key, token, 'NX', 'PX', 10000);
export const release = (key) => redis.del(key);`)
	out := checkOutput(t, exitFailed, file)
	if got := strings.Count(out, "node-redis ignores"); got != 1 {
		t.Errorf("got the remedy %d times, want once:\n%s", got, out)
	}
}
