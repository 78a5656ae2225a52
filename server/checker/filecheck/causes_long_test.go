//go:build long

package filecheck

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/server/checker/drivergen"
	"lockstep/server/checker/lockcheck"
	"lockstep/server/checker/requirements"
	"lockstep/server/testing/testenv"
	"lockstep/sim/trace"
)

const serviceHeader = `import Redis from 'ioredis';
import { db, gateway } from 'services';
const redis = new Redis(), UNLOCK = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0";
`

const lockHelper = `async function withLock(name, fn, ttl = 10000) {
  const token = crypto.randomUUID();
  if (!(await redis.set(name, token, 'PX', ttl, 'NX'))) return;
  try { await fn(); } finally { await redis.eval(UNLOCK, 1, name, token); }
}
`

// payWith returns a function with a correct lock, and with the given code before and under it.
func payWith(before, under string) string {
	return `export async function pay(id) {
  ` + before + `
  const token = crypto.randomUUID();
  if (!(await redis.set('lock:' + id, token, 'PX', 20000, 'NX'))) return;
  try {
    ` + under + `
  } finally { await redis.eval(UNLOCK, 1, 'lock:' + id, token); }
}`
}

func serviceJob(t *testing.T, code string) Job {
	return Job{Program: must(pack(t, map[string]string{"service.mjs": serviceHeader + code}, "service.mjs"))}
}

func checkService(t *testing.T, code string) *lockcheck.Report {
	t.Helper()
	outcome, err := check(t, serviceJob(t, code))
	if err != nil {
		t.Fatal(explain(err))
	}
	return outcome.Report
}

// markedLine returns the line of a service that has the comment "// here".
func markedLine(code string) int {
	before, _, _ := strings.Cut(serviceHeader+code, "// here")
	return 1 + strings.Count(before, "\n")
}

func TestTopLevelCallIsChecked(t *testing.T) {
	for _, tt := range []struct{ name, call, want string }{
		{"a short TTL", "await withLock('billing', () => gateway.charge(1), 30);", "ttl-covers-work"},
		{"a call without await", "withLock('billing', async () => { await gateway.charge(1); }, 30).catch(console.error);", "ttl-covers-work"},
		{"beside a caller with the default", "export async function mail() { await withLock('mail', () => gateway.mail()); }\nawait withLock('billing', () => gateway.charge(1), 30);", "ttl-covers-work"},
		{"an ample TTL in a loop", "for (const id of [1, 2]) await withLock('billing', () => gateway.charge(id));", ""},
		{"an ample TTL", "await withLock('billing', () => gateway.charge(1), 30000);\nawait redis.quit();", ""},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if got := verdictOf(checkService(t, lockHelper+tt.call)); got != tt.want {
				t.Errorf("got %q, want %q", got, tt.want)
			}
		})
	}
}

func TestTopLevelCallsWithoutAPathAreNamed(t *testing.T) {
	for _, tt := range []struct{ name, calls, lines string }{
		{"two keys in turn", "await withLock('a', () => gateway.charge(1));\nawait withLock('b', () => gateway.mail(1));", "9, 10"},
		{"a key that expires in a loop", "for (const id of [1, 2]) await withLock('billing', () => gateway.charge(id), 30);", "9"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			outcome, err := check(t, serviceJob(t, lockHelper+tt.calls))
			if err != nil {
				t.Fatal(explain(err))
			}

			want := "are not checked: " + tt.lines + "."
			names := func(caveat drivergen.Text) bool { return strings.HasSuffix(english(caveat), want) }
			if caveats := outcome.Paths[0].Caveats; !slices.ContainsFunc(caveats, names) {
				t.Errorf("got the caveats %v, want one that ends in %q", caveats, want)
			}
		})
	}
}

func TestLimitsHaveTheCallersTTL(t *testing.T) {
	const call = "await withLock('billing', () => gateway.charge(1), 120000);"
	for _, tt := range []struct {
		name, code string
		want       trace.Duration
	}{
		{"at the top level", call, 2 * trace.Minute},
		{"in a function", "async function main() { " + call + " }\nawait main();", 2 * trace.Minute},
		{"the shorter of two callers", "export async function a() { " + call + " }\nexport async function b() { await withLock('mail', () => gateway.mail(), 60000); }", trace.Minute},
		{"no caller", "export { withLock };", 10 * trace.Second},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := checkService(t, lockHelper+tt.code)
			if r.Lock.TTL != tt.want {
				t.Errorf("got a TTL of %v, want %v", r.Lock.TTL, tt.want)
			}

			pause := slices.IndexFunc(r.Limits, func(l lockcheck.Limit) bool { return l.ID == "pause" })
			want := english(lockcheck.NewText("limit.pause", "ttl", tt.want))
			if got := english(r.Limits[pause].Text); got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
}

func TestUnawaitedWorkIsNamed(t *testing.T) {
	for _, tt := range []struct{ name, under, want string }{
		{"a service", "gateway.invoices.pay(id);", "gateway.invoices.pay() on line 9 is not awaited"},
		{"a result that is kept", "const paid = gateway.pay(id);\nconsole.log(paid);", "gateway.pay() on line 9 is not awaited"},
		{"code that is synchronous", "console.log(Math.max(1, 2));", "is synchronous"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := checkService(t, payWith("", tt.under))
			i := slices.IndexFunc(r.NotChecked, func(s lockcheck.Skipped) bool { return s.ID == requirements.HoldUntilDone })
			if i < 0 {
				t.Fatalf("got %q, want hold-until-done not checked", verdictOf(r))
			}
			if got := english(r.NotChecked[i].Reason); !strings.Contains(got, tt.want) {
				t.Errorf("got %q, want %q", got, tt.want)
			}
		})
	}
}

// Each function waits between acquiring and working, so that its key is gone when the work begins.
func TestDeletedKeyIsBlamedOnItsDeleter(t *testing.T) {
	const wait = "await new Promise((resolve) => setTimeout(resolve, 5));"
	for _, tt := range []struct {
		name, code string
		want       requirements.ID
	}{
		{"a finally block", `export async function pay(id) {
  try {
    if (!(await redis.set('lock:' + id, crypto.randomUUID(), 'EX', 30, 'NX'))) return;
    ` + wait + `
    await gateway.charge(id);
  } finally {
    await redis.del('lock:' + id); // here
  }
}`, requirements.OwnerOnlyRelease},
		{"a cleanup after a refusal", payWith(`if (await redis.exists('lock:' + id)) return redis.unlink('lock:' + id); // here`,
			wait+" await gateway.charge(id);"), requirements.OwnerOnlyRelease},
		{"its own release after a retry", `import { work } from 'lockstep';
const token = crypto.randomUUID();
let waited = false;
while (!(await redis.set('lock:42', token, 'EX', 30, 'NX'))) { waited = true; ` + wait + ` }
if (waited) await redis.eval(UNLOCK, 1, 'lock:42', token); // here
try { await work(); } finally { await redis.eval(UNLOCK, 1, 'lock:42', token); }`, requirements.HoldUntilDone},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := checkService(t, tt.code)
			if got, want := errorsOf(r), fmt.Sprint(tt.want, " ", markedLine(tt.code)); got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
}

func TestReceiptDoesNotHideTheRelease(t *testing.T) {
	const (
		read = "if (await redis.get('paid:' + id)) return;"
		work = "await gateway.charge(id); await redis.set('paid:' + id, 1);"
	)
	racyRelease := strings.Replace(payWith(read, work), "await redis.eval(UNLOCK, 1, 'lock:' + id, token);",
		"if ((await redis.get('lock:' + id)) === token) await redis.del('lock:' + id);", 1)
	for _, tt := range []struct{ name, code, want string }{
		{"read before the lock", payWith(read, work), "read-before-lock?"},
		{"read again under the lock", payWith(read, read+work), ""},
		{"a release with GET and DEL", racyRelease, "owner-only-release read-before-lock?"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if got := verdictOf(checkService(t, tt.code)); got != tt.want {
				t.Errorf("got %q, want %q", got, tt.want)
			}
		})
	}
}

func TestBranchesOfACatchBlockDoNotHideTheLock(t *testing.T) {
	var ifs, cases string
	for i := range 20 {
		ifs += fmt.Sprintf("if (e.code === %d) res.send(%[1]d); else\n", i)
		cases += fmt.Sprintf("case %d: res.send(%[1]d); break;\n", i)
	}
	for _, tt := range []struct{ name, handler string }{
		{"if statements", ifs + "res.send(500);"},
		{"a switch statement", "switch (res.errors[e.message]) {\n" + cases + "}"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := checkService(t, `export async function reserve(seat, res) {
  try {
    if (Date.now() > 0) throw new Error('closed');
    const token = crypto.randomUUID();
    await redis.set('lock:' + seat, token, 'PX', 20000, 'NX');
    try { await db.reserve(seat); } finally { await redis.eval(UNLOCK, 1, 'lock:' + seat, token); }
  } catch (e) {
`+tt.handler+`
  }
}`)
			if got := verdictOf(r); got != "mutual-exclusion" {
				t.Errorf("got %q, want mutual-exclusion", got)
			}
		})
	}
}

func TestRefusalSaysWhyNoLockWasReached(t *testing.T) {
	guarded := payWith("const pool = { ready: false };\nif (!pool.ready) return; // here", "await gateway.charge(id);")
	const guard = "the condition at line 6 ended the call"
	for _, tt := range []struct{ name, code, acquire, want string }{
		{"a guard", guarded, "", guard},
		{"a guard in the named function", guarded, "pay", guard},
		{"a named function without a lock", "export async function pay(id) { await gateway.charge(id); }", "pay", "pay() did not hold any Redis key"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			job := serviceJob(t, tt.code)
			job.Acquire = tt.acquire
			_, err := check(t, job)
			refusal, ok := errors.AsType[*drivergen.Refusal](err)
			if !ok {
				t.Fatalf("got %v, want a refusal", err)
			}
			if got := explain(refusal); !strings.Contains(got, tt.want) {
				t.Errorf("got %q, want %q", got, tt.want)
			}
		})
	}
}

func TestCreatedRequireGetsItsPackagesVersion(t *testing.T) {
	testenv.NeedGenerated(t)
	for _, tt := range []struct{ name, load string }{
		{"named require", "const require = createRequire(import.meta.url);\nconst { default: Redlock } = require('redlock');"},
		{"another name", "const load = createRequire(import.meta.url);\nconst { default: Redlock } = load('redlock');"},
		{"called at once", "const { default: Redlock } = createRequire(\n  import.meta.url\n)('redlock');"},
		{"through a file", "const require = createRequire(import.meta.url);\nconst Redlock = require('./redlock.cjs');"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			project := map[string]string{
				"package.json":       `{ "workspaces": ["locks", "shop"] }`,
				"shop/package.json":  `{ "dependencies": { "redlock": "4.2.0" } }`,
				"locks/package.json": `{ "dependencies": { "ioredis": "^5.4.0", "redlock": "5.0.0-beta.2" } }`,
				"locks/redlock.cjs":  `module.exports = require('redlock').default;`,
				"shop/ship.mjs": `import { withLock } from '../locks/index.mjs';
import { carrier } from 'services';
export const ship = async (id) => { await withLock('lock:' + id, () => carrier.book(id)); };`,
				"locks/index.mjs": "import { createRequire } from 'node:module';\nimport Redis from 'ioredis';\n" + tt.load + `
const redlock = new Redlock([new Redis()]);
export const withLock = async (key, work) => {
  const lock = await redlock.acquire([key], 20000);
  try { return await work(); } finally { await lock.release(); }
};`,
			}
			outcome, err := check(t, Job{Program: must(pack(t, project, "shop/ship.mjs"))})
			if err != nil {
				t.Fatal(explain(err))
			}
			if got := verdictOf(outcome.Report); got != "" {
				t.Errorf("got %q, want a pass", got)
			}
		})
	}
}

func TestEndlessTTLIsGivenAsABound(t *testing.T) {
	for _, tt := range []struct{ name, ttl, want string }{
		{"the largest integer", "'PX', Number.MAX_SAFE_INTEGER", "The TTL is over 100 years"},
		{"seconds beyond a trace's range", "'EX', 9e12", "The TTL is over 100 years"},
		{"two days", "'PX', 48 * 3600 * 1000", "The TTL is 48 hours"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := checkService(t, strings.Replace(payWith("", "await gateway.charge(id);"), "'PX', 20000", tt.ttl, 1))
			if got := english(r.Findings[0].Headline); got != tt.want {
				t.Errorf("got %q, want %q", got, tt.want)
			}
		})
	}
}
