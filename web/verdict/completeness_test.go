package verdict_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/testenv"
	"lockstep/lessons"
	"lockstep/sim/because"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/verdict"
)

// ruleWording matches the ways in which an English verdict mentions each rule.
var ruleWording = map[string]*regexp.Regexp{
	trace.RuleDuplicateRun:    regexp.MustCompile(`ran twice|same tick again|duplicate run`),
	trace.RuleMutualExclusion: regexp.MustCompile(`both in the critical section|mutual exclusion \(`),
	trace.RuleTwoBelievers:    regexp.MustCompile(`believe they hold|overlapping holders`),
	trace.RuleStaleWrite:      regexp.MustCompile(`accepted .*stale write|stale write \(`),
	trace.RuleLostUpdate:      regexp.MustCompile(`overwrote .*update|lost update`),
	trace.RuleOversold:        regexp.MustCompile(`sold an item|oversold`),
	trace.RuleDoubleCharge:    regexp.MustCompile(`charged again|double charge`),
	trace.RuleDeadlock:        regexp.MustCompile(`blocked forever`),
	trace.RuleOrphanKey:       regexp.MustCompile(`orphaned key|left its key|its key .* never expires`),
	trace.RuleForeignRelease:  regexp.MustCompile(`deleted .*’s key`),
	trace.RuleFencingOrder:    regexp.MustCompile(`token is not greater|token out of order`),
	trace.RuleOverCapacity:    regexp.MustCompile(`capacity`),
	trace.RuleReaderWrites:    regexp.MustCompile(`reader`),
	trace.RuleCircularWait:    regexp.MustCompile(`deadlocked|circular wait`),
	trace.RuleDoubleVote:      regexp.MustCompile(`node twice|more than once|miscounted quorum`),
}

var sentenceEnd = regexp.MustCompile(`\.( |$)`)

// checkComplete checks that, for every violation, some sentence names both the rule and the
// client or resource. If a guarded outcome hides a long wait, the text must also name the
// client that waited.
func checkComplete(t *testing.T, name string, events []*trace.Event, v verdict.Verdict) {
	t.Helper()
	text := v.Headline + " " + v.Why
	if events[0].HasTraffic() {
		for _, e := range because.FirstViolations(events) {
			if what := verdict.ExplainViolation(catalog("en"), events, e).What; v.Outcome == trace.VerdictBroken && !strings.Contains(text, what) {
				t.Errorf("%s: %q is missing from %q", name, what, text)
			}
		}
		return
	}
	sentences := sentenceEnd.Split(text, -1)
	mentions := func(wording *regexp.Regexp, party string) bool {
		named := regexp.MustCompile(`\b` + regexp.QuoteMeta(party) + `\b`)
		return slices.ContainsFunc(sentences, func(s string) bool { return wording.MatchString(s) && named.MatchString(s) })
	}
	checked := make(map[string]bool)
	for _, e := range events {
		party := e.Who
		if e.Rule == trace.RuleDoubleCharge || e.Rule == trace.RuleDuplicateRun || e.Rule == trace.RuleOversold {
			party = e.Resource
		}
		if e.Kind != trace.Violation {
			continue
		}
		if !checked[e.Rule+party] && !mentions(ruleWording[e.Rule], party) {
			t.Errorf("%s: %s by %s is missing from %q", name, e.Rule, party, text)
		}
		checked[e.Rule+party] = true
	}
	if w, ok := because.OfWait(events); ok && v.Outcome == trace.VerdictGuarded && !mentions(regexp.MustCompile(`delayed|blocked|locked out`), w.Wait.Who) {
		t.Errorf("%s: the wait of %s is missing from %q", name, w.Wait.Who, text)
	}
}

// singleFaults returns faults on each message of a run's first attempts, and on each machine.
func singleFaults(events []trace.Event) (faults []run.Action) {
	const lasts = 3 * trace.Second
	for i := range events {
		e := &events[i]
		if name, _ := trace.ParseMsg(e.Msg); e.Kind == trace.Send && name.Attempt == 1 && (name.Client == "A" || name.Client == "B") && name.Node < "n2" {
			faults = append(faults, run.Action{Verb: run.Drop, Msg: e.Msg}, run.Action{Verb: run.Duplicate, Msg: e.Msg}, run.Action{Verb: run.Delay, Msg: e.Msg, By: lasts}, run.Action{Verb: run.Reject, Msg: e.Msg})
		}
	}
	key := events[0].Clients[0].Key
	for _, at := range []trace.Time{1, trace.Time(200 * trace.Millisecond)} {
		for _, f := range []run.Action{
			{Verb: run.Crash, Of: run.OfNode, Target: "n1", Restart: lasts, Data: run.DataKeep},
			{Verb: run.Clock, Of: run.OfNode, Target: "n1", Jump: -lasts},
			{Verb: run.Command, Of: run.OfNode, Target: "n1", Args: []string{"SET", key, "x", "PX", "3000"}},
			{Verb: run.Command, Of: run.OfNode, Target: "n1", Args: []string{"HSET", key, "a", "b"}},
		} {
			f.At = at
			faults = append(faults, f)
		}
		for _, who := range []string{"A", "B"} {
			faults = append(faults,
				run.Action{At: at, Verb: run.Crash, Of: run.OfClient, Target: who},
				run.Action{At: at, Verb: run.Pause, Of: run.OfClient, Target: who, For: lasts},
				run.Action{At: at, Verb: run.Clock, Of: run.OfClient, Target: who, Jump: lasts},
				run.Action{At: at, Verb: run.Partition, Cut: [][]string{{who}, {"n1"}}},
				run.Action{At: at, Verb: run.Slow, Link: [2]string{who, "n1"}, By: trace.Second},
				run.Action{At: at, Verb: run.Lose, Link: [2]string{who, "n1"}, PPM: 900_000},
			)
		}
	}
	return faults
}

// A run that is ok without faults and stuck with one is stuck because of that fault.
func TestWaitsAreAttributedToTheirFault(t *testing.T) {
	testenv.Long(t)
	english := catalog("en")
	library, err := scenario.Open(lessons.FS)
	if err != nil {
		t.Fatal(err)
	}
	engine := world.NewEngine()
	defer engine.Close()
	faultWording := map[run.Verb]string{
		run.Drop: "dropped|was lost", run.Duplicate: "duplicated", run.Delay: "fault delayed", run.Reject: "rejected|fail with an error", run.Crash: "crashed", run.Pause: "paused",
		run.Clock: "clock", run.Command: "console command", run.Partition: "partition", run.Slow: "Latency", run.Lose: "was lost",
	}
	stuck := 0
	for _, lock := range []string{"setnx", "setnx-expire", "setpx", "token", "watchdog", "reentrant", "getset", "redlock"} {
		for _, cluster := range []string{"single: {}", "replicated: {replicas: 1}"} {
			if lock == "redlock" && cluster != "single: {}" {
				cluster = "independent: 2" // with two nodes, a fault on either prevents a quorum
			}
			id := fmt.Sprintf("%s-%.6s", lock, cluster)
			s, err := scenario.Parse(id, []byte("id: "+id+"\ntitle: Test\ncluster: {"+cluster+"}\nlock: {kind: "+lock+"}\nresources: {it: {kind: file}}\n"+
				"clients: [{id: A, work: {on: it, takes: 400ms}}, {id: B, start: 100ms, work: {on: it, takes: 400ms}}]"))
			if err != nil {
				t.Fatal(err)
			}
			if err := library.Add(s); err != nil {
				t.Fatal(err)
			}
			base, err := library.Play(engine, &run.Run{Scenario: id}, 0)
			if err != nil || base[len(base)-1].Verdict != trace.VerdictOK {
				t.Fatalf("%s is not ok without faults: %v", id, err)
			}
			for _, fault := range singleFaults(base) {
				played, err := library.Play(engine, &run.Run{Scenario: id, Actions: []run.Action{fault}}, 0)
				if err != nil {
					t.Fatal(err)
				}
				events, name := because.Pointers(played), fmt.Sprintf("%s, %v %s%s%v at %v", id, fault.Verb, fault.Msg, fault.Target, fault.Args, fault.At)
				v := verdict.Judge(english, events)
				checkComplete(t, name, events, v)
				if v.Outcome != trace.VerdictStuck {
					continue
				}
				stuck++
				if !regexp.MustCompile(faultWording[fault.Verb]).MatchString(v.Why) || strings.Contains(v.Why, "does not show") {
					t.Errorf("%s: %s %s", name, v.Headline, v.Why)
				}
			}
		}
	}
	if stuck < 100 {
		t.Errorf("only %d runs were stuck", stuck)
	}
}
