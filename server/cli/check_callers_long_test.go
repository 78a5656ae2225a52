//go:build long

package cli

import (
	"fmt"
	"strings"
	"testing"
)

// throwingLock takes up lines 1 to 9, and throws if it is refused.
var throwingLock = strings.Replace(passLock("key, fn", "key", "30000"), "return false", "throw new Error('busy')", 1)

// inlineLock returns a function with a correct lock, in which each argument has a line: 6, 8, 10 and 12.
func inlineLock(before, refused, work, after string) string {
	return passPrelude + `export async function handle(req, res) {
  ` + before + `
  const key = 'lock:' + req.id, token = crypto.randomUUID(), held = await redis.set(key, token, 'PX', 30000, 'NX');
  if (!held) { ` + refused + ` }
  try {
    ` + work + `
  } finally { await redis.eval(UNLOCK, 1, key, token); }
  ` + after + `
}`
}

func TestCheckJudgesTheCodeAroundALock(t *testing.T) {
	const (
		repeated  = "warning: The work may also run without the lock (mutual-exclusion)"
		earlyRead = "(read-before-lock)"
		read      = "const order = await db.orders.get(req.id); if (order.paid) return;"
		pay       = "withLock('lock:' + id, () => db.pay(id))"
	)
	caller := func(body string) string { return throwingLock + "export async function bill(id) {\n" + body + "\n}" }
	waiter := func(atDeadline string) string {
		return passPrelude + `export async function report(id) {
  const token = crypto.randomUUID(), mine = await redis.set('lock:' + id, token, 'PX', 60000, 'NX');
  try {
    const deadline = Date.now() + 30000;
    do {
      if ((await db.find(id))?.done) return;
      if (!mine) await new Promise((wake) => setTimeout(wake, 500));
    } while (!mine && Date.now() < deadline);
    ` + atDeadline + `
    await db.issue(id);
  } finally { if (mine) await redis.eval(UNLOCK, 1, 'lock:' + id, token); }
}`
	}

	var fifty strings.Builder
	for i := range 50 {
		fmt.Fprintf(&fifty, "export async function job%d(id) { await withLock('job%[1]d:' + id, () => db.save(id)); }\n", i)
	}

	for name, tt := range map[string]struct {
		source     string
		status     int
		want, omit string
	}{
		"every group": {
			source: inlineLock("await db.audit();", "return db.busy();", "await db.pay();", "await db.mail();"),
			want: `
  Before the lock:         db.audit() on line 6
  Under the lock:          db.pay() on line 10
  After its release:       db.mail() on line 12
  If refused or it throws: db.busy() on line 8
`,
		},
		"after a helper": {source: caller("await " + pay + ";\nawait db.mail(id);"), want: "After its release: db.mail() on line 12\n"},
		"a second lock": {
			source: caller("await " + pay + ";\nawait withLock('mail:' + id, () => db.mail(id));"),
			want:   "db.pay() on line 11\n  After its release:   withLock() on line 12 (acquires a lock again)\n  Could not be placed: db.mail() on line 12\n",
		},
		"the same lock again": {
			source: caller("await " + pay + ";\nawait withLock('lock:' + id, () => db.mail(id));"),
			want:   "db.pay() on line 11, db.mail() on line 12\n  After its release: withLock() on line 12 (acquires a lock again)\n",
		},
		"nine calls": {
			source: inlineLock("", "return;", "await db.a(); await db.b(); await db.c(); await db.d(); await db.e(); await db.f(); await db.g(); await db.h(); await db.pay();", ""),
			want:   "db.h() on line 10, db.pay() on line 10\n",
		},

		"a catch block":    {source: caller("try { await " + pay + "; }\ncatch { await db.pay(id); }"), want: "my.js:12: " + repeated},
		"a handler":        {source: caller("await " + pay + ".catch(() => db.pay(id));"), want: repeated},
		"a list's handler": {source: caller("await Promise.all([" + pay + "]).catch(() => db.pay(id));"), want: repeated},
		"a named callback": {source: caller("const job = () => db.pay(id);\nawait withLock('lock:' + id, job).catch(() => job());"), want: repeated},
		"a tested result": {
			source: passLock("key, fn", "key", "30000") + "export async function bill(id) {\nif (await " + pay + " === false) await db.pay(id);\n}",
			want:   repeated,
		},
		"a retry with the lock": {source: caller("try { await " + pay + "; } catch { await " + pay + "; }"), omit: "warning"},
		"other arguments":       {source: caller("await " + pay + ".catch(() => db.pay(id, 'later'));"), omit: "warning"},
		"a handler that logs and answers on each path": {
			source: inlineLock("", "await req.log.info(req.id); return res.status(200).json(req.id);",
				"await db.pay(); await req.log.info(req.id); return res.status(200).json(req.id);", ""),
			omit: "warning",
		},

		"a test of another service": {source: inlineLock(read, "return;", "if (await pool.pay()) await db.save();", ""), want: earlyRead},
		"a test of the same object": {source: inlineLock(read, "return;", "if (await db.orders.claim()) await pool.pay();", ""), omit: earlyRead},
		"a test of the read's result": {
			source: inlineLock(read, "return;", "if ((await order.reload()).paid) return; await pool.pay();", ""),
			omit:   earlyRead,
		},

		"a waiter that goes on":  {source: waiter(""), status: exitFailed, want: "critical section on line 14"},
		"a waiter that gives up": {source: waiter("if (!mine) throw new Error('busy');"), want: "The lock passed"},

		"a made-up value that looks like a time": {
			source: throwingLock + "export async function all() { for (const id of await db.due()) await " + pay + "; }",
			want:   "The lock passed",
		},
		"fifty calls": {source: throwingLock + fifty.String(), status: exitUsage, want: "at most 12 ways through one file"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			out := checkOutput(t, tt.status, programFile(t, tt.source))
			wantContains(t, out, tt.want)
			if tt.omit != "" && strings.Contains(out, tt.omit) {
				t.Errorf("got %q in:\n%s", tt.omit, out)
			}
		})
	}
}

func TestCheckFolderReportsACallersRandomKey(t *testing.T) {
	t.Chdir(writeProject(t, map[string]string{
		"lock.js": throwingLock,
		"remind.js": `import { withLock } from './lock.js';
import { db } from 'db';
export async function remind(name) { await withLock(name + Math.random(), () => db.send(name)); }`,
	}))
	expectOutput(t, []string{"check", "."}, exitFailed, "remind.js:3: error: The clients lock different keys")
}

func TestCheckFolderFindsTheFileThatPassesALockOn(t *testing.T) {
	t.Chdir(writeProject(t, map[string]string{
		"store.js": passPrelude + `export const store = {
  async acquire(key) {
    const token = crypto.randomUUID();
    return (await redis.set(key, token, 'PX', 30000, 'NX')) && token;
  },
  release: (key, token) => redis.eval(UNLOCK, 1, key, token),
};`,
		"guard.js": `export async function guarded(store, key, task) {
  const token = await store.acquire(key);
  try { return await task(); } finally { if (token) await store.release(key, token); }
}`,
		"rent.js": `import { store } from './store.js';
import { guarded } from './guard.js';
import { db } from 'db';
export const rent = (id) => guarded(store, 'bike:' + id, async () => { await db.assign(id); });`,
		"query.js":  "export const query = async (pool) => (await pool.acquire()).run();",
		"report.js": "import { query } from './query.js';\nimport { pool } from 'db';\nexport const report = () => query(pool);",
	}))
	expectOutput(t, []string{"check", "."}, exitFailed, "(mutual-exclusion)", "\nrent.js: ", "1 checked, 1 checked in part, 0 not checked")
}
