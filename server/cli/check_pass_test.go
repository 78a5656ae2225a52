package cli

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"lockstep/server/checker/checkreport"
	"lockstep/server/checker/filecheck"
	"lockstep/sim/trace"
)

const twoKeys = "testdata/cases/double-charge/two-keys.js"

func TestCheckSaysWhatAPassTested(t *testing.T) {
	t.Parallel()
	const want = twoKeys + `: The lock passed when called on lines 31 and 38.
  Key on line 31: lock:invoice:{req.params.id}, with a TTL of 30 s
  Key on line 38: lock:order:A7, with a TTL of 30 s
  Before the lock:   db.listOpenInvoices() on line 37
  Under the lock:    db.getInvoice() on line 23, provider.charge() on line 25, db.markPaid() on line 26
  After its release: res.sendStatus() on line 32
  Not checked: what these calls do, and whether the work fits in 30 s.

A lock that passes can still be broken. If your work ran twice, run lockstep serve and open
/en/lesson/locks-and-idempotency#charged-twice
`
	if got := checkOutput(t, exitOK, twoKeys, "--strict"); got != want {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
}

func TestCheckJSONSaysWhatAPassTested(t *testing.T) {
	t.Parallel()
	var got checkreport.Result
	mustSucceed(t, json.Unmarshal([]byte(checkOutput(t, exitOK, twoKeys, "--format", "json")), &got))

	line := func(n int) checkreport.Position { return checkreport.Position{File: twoKeys, Line: n} }
	for name, field := range map[string]struct{ got, want any }{
		"tested_calls": {got.TestedCalls, []checkreport.TestedCall{
			{Position: line(31), Caller: filecheck.ByProgram, Key: "lock:invoice:{req.params.id}", TTL: 30 * trace.Second},
			{Position: line(38), Caller: filecheck.ByProgram, Key: "lock:order:A7", TTL: 30 * trace.Second},
		}},
		"work": {got.Work, []checkreport.Work{
			{Position: line(23), Function: "db.getInvoice()"},
			{Position: line(25), Function: "provider.charge()"},
			{Position: line(26), Function: "db.markPaid()"},
		}},
		"replaced_work": {got.ReplacedWork, []string{
			"The work itself was not checked: db.getInvoice(), provider.charge(), db.markPaid() at lines 23, 25, 26.",
		}},
		"guide": {got.Guide, "locks-and-idempotency#charged-twice"},
	} {
		if !reflect.DeepEqual(field.got, field.want) {
			t.Errorf("%s: got %+v, want %+v", name, field.got, field.want)
		}
	}
}

// passwordLock has a password above its finding, and in the comment on that line.
const passwordLock = `import Redis from 'ioredis';
const redis = new Redis('redis://:hunter2hunter2@cache.example.org');
export const release = (key) => redis.del(key); // COMMENT -- only on redis://app:hunter2hunter2@cache.example.org
export const acquire = (key, token) => redis.set(key, token, 'PX', 5000, 'NX');`

func TestCheckMasksThePasswordInAURL(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		comment string
		flags   []string
		status  int
		want    string
	}{
		"the excerpt":             {"", []string{"--verbose"}, exitFailed, "only on redis://app:***@cache"},
		"a SARIF's justification": {"lockstep-allow owner-only-release", []string{"--format", "sarif"}, exitOK, "redis://app:***@cache"},
	} {
		t.Run(name, func(t *testing.T) {
			file := programFile(t, strings.Replace(passwordLock, "COMMENT", tt.comment, 1))
			out := checkOutput(t, tt.status, append(tt.flags, file)...)
			wantContains(t, out, tt.want)
			if strings.Contains(out, "hunter2") {
				t.Errorf("the password is in:\n%s", out)
			}
		})
	}
}

func TestCheckPassesWithWorkThatItCannotPlace(t *testing.T) {
	t.Parallel()
	file := programFile(t, lockFunctions+`export async function bill(id) {
  await withLock('lock:' + id, 5000, async () => { await pay.load(id); setTimeout(() => pay.charge(id), 10); });
}`)
	for format, want := range map[string]string{
		"text": "Could not be placed: pay.charge() on line 15\n",
		"json": `"work_unplaced":[{"file":`,
	} {
		t.Run(format, func(t *testing.T) {
			wantContains(t, checkOutput(t, exitOK, file, "--strict", "--format", format), want)
		})
	}
}
