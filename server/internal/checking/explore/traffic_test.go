package explore

import (
	"slices"
	"strings"
	"testing"

	"lockstep/lessons"
	_ "lockstep/server/internal/program" // plays the program files
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

func TestCrashesThatNoCacheSurvives(t *testing.T) {
	pool := newProgramPool(t)
	correct := string(must(lessons.FS.ReadFile("code/cache-stampede/lock.mjs")))
	edited := func(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(correct) }
	// A crashes during its query. The lock expires after 1.1 s, and D is the next to get it.
	for _, c := range []struct {
		name, program, crashOfD, violated string
		blamed                            bool
	}{
		{"a waiter crashes", correct, "900ms", trace.AnswerMissing, false},
		{"the lock never expires", edited(", PX: LOCK_TTL_MS", "", "attempt < MAX_ATTEMPTS", ""), "900ms", trace.AnswerMissing, true},
		{"the next holder crashes too", correct, "1200ms", trace.LoadTotal, false},
		{"each rebuild queries twice", edited("const row", "await db.get(key); const row"), "1200ms", trace.LoadTotal, true},
	} {
		faults := "faults=[{at: 150ms, crash: {client: A}}, {at: " + c.crashOfD + ", crash: {client: D}}]"
		r := mustSearch(t, runOf("stampede-empty", faults, "program="+c.program), Options{Budget: 1}, pool)
		if !slices.ContainsFunc(r.Events, func(e trace.Event) bool { return e.Kind == trace.Violation && e.Why == c.violated }) {
			t.Errorf("%s: no violation of the kind %q", c.name, c.violated)
		}
		if blamed := trafficViolation(r.Events, []run.Action{{Verb: run.Crash}}) != nil; blamed != c.blamed {
			t.Errorf("%s: blamed = %v, want %v", c.name, blamed, c.blamed)
		}
	}
}
