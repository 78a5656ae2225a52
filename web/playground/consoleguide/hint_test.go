package consoleguide_test

import (
	"strings"
	"testing"

	"lockstep/server/testing/coursetest"
	"lockstep/sim/causality"
	"lockstep/sim/lock"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/playground/consoleguide"
)

// actions parses a script with one action per second. "13 A" acquires as client a on n1 and n3.
func actions(script string) (all []run.Action, now trace.Time) {
	script = strings.NewReplacer(" A", " SET lock a NX PX 120000", " B", " SET lock b NX PX 120000").Replace(script)
	for line := range strings.SplitSeq(script, ";") {
		now = now.Add(trace.Second)
		switch words := strings.Fields(line); words[0] {
		case "wait":
			now = now.Add(50 * trace.Second)
		case "cut":
			all = append(all, run.Action{At: now, Verb: run.Partition, Cut: [][]string{{"n1"}, {"n2"}}})
		case "crash":
			all = append(all, run.Action{At: now, Verb: run.Crash, Target: words[1]})
		case "start":
			all = append(all, run.Action{At: now, Verb: run.Restart, Target: words[1]})
		case "restart":
			all = append(all, run.Action{At: now, Verb: run.Crash, Target: words[1], Restart: trace.Millisecond})
		default:
			if words[1] == "RELEASE" {
				words = []string{words[0], "EVAL", consoleguide.ReleaseScript, "1", "lock", words[2]}
			}
			for _, n := range words[0] {
				all = append(all, run.Action{At: now, Verb: run.Command, Target: "n" + string(n), Args: words[1:]})
			}
		}
	}
	return all, now.Add(trace.Second / 2)
}

func hintAfter(t *testing.T, play func(*run.Run) ([]trace.Event, error), cluster, script string) consoleguide.Hint {
	t.Helper()
	all, now := actions(script)
	events, err := play(&run.Run{Scenario: cluster, Actions: all})
	if err != nil {
		t.Fatal(err)
	}
	return consoleguide.Next(causality.Pointers(events), trace.Fold(events, now).Seq, now)
}

func TestReleaseScriptIsTheCourses(t *testing.T) {
	if got := strings.ReplaceAll(consoleguide.ReleaseScript, "'", `"`); got != lock.CompareAndDelete {
		t.Errorf("got %s, want %s", got, lock.CompareAndDelete)
	}
}

func TestNext(t *testing.T) {
	play := coursetest.Player(t)
	for id, hints := range map[string]map[string]string{
		"try-redis": {
			"1 SET mine x NX EX 9; 1 SET mine y NX":                        "refused",
			"1 SET lock a NX GET PX 9000":                                  "rival",
			"1 A; 1 SET lock b PX 9000":                                    "overwritten",
			"1 A; restart n1; 1 B":                                         "two.restart",
			"1 A; restart n1; 1 A":                                         "same-value",
			"1 A; restart n1; 1 A; 1 RELEASE a":                            "acquire",
			"1 A; restart n1; 1 RELEASE a; 1 A":                            "rival",
			"1 SET lock a NX EX 5; restart n1; wait; 1 A":                  "rival",
			"1 A; restart n1; 1 DEL lock; 1 B":                             "rival",
			"1 A; restart n1; 1 GET lock; 1 B":                             "two.restart",
			"1 A; restart n1; 1 SET lock a":                                "unguarded",
			"1 A; 1 SELECT 1; 1 B":                                         "",
			"1 MULTI; 1 SET lock a; 1 EXEC":                                "",
			"1 MULTI; 1 SETNX lock a; 1 EXPIRE lock 9; 1 EXEC":             "rival",
			"1 SETNX 锁 甲":                                                  "forever",
			"1 MULTI; 1 A; 1 B; 1 EXEC":                                    "rival",
			"1 MULTI; 1 A; 1 DEL lock; 1 B; 1 EXEC":                        "",
			"1 SETNX lock 1; restart n1; 1 RELEASE 2":                      "empty",
			"1 SET lock a NX EX 5; restart n1; 1 B; wait":                  "two.restart",
			"1 A; 1 SETNX other x":                                         "forever",
			"1 A; 1 B; 1 SETNX other x; 1 B":                               "refused",
			"1 A; 1 B; 1 SET k a NX EX 60; 1 SET k b EX 60":                "overwritten",
			"1 A; 1 DEL lock; 1 SETNX other x":                             "forever",
			"1 A; 1 SETEX lock 9 b":                                        "overwritten",
			"1 A; 1 SET lock a PX 9000":                                    "rival",
			"1 A; 1 DEL lock":                                              "deleted",
			"1 A; 1 UNLINK lock; 1 GET lock":                               "deleted",
			"1 A; 1 DEL lock; 1 B":                                         "rival",
			"1 A; 1 RELEASE a":                                             "acquire",
			"1 A; 1 WATCH lock; 1 MULTI; 1 DEL lock; 1 EXEC":               "acquire",
			"1 HINCRBY lock a 1; 1 HINCRBY lock a 1; 1 PEXPIRE lock 60000": "",
			"1 HINCRBY lock a 1; 1 SET lock; 1 DEL lock":                   "acquire",
			"1 EVAL redis.call('set',KEYS[1],'a','NX') 1 lock":             "",
			"1 SET lock a nx px 30":                                        "brief",
			"1 SET lock a NX PX 30; 1 B":                                   "rival",
			"1 SET lock a NX PX 30; restart n1":                            "acquire",
			"1 SET lock a NX EX 30; wait":                                  "acquire",
			"1 A; 1 RELEASE b":                                             "kept",
			"1 A; 1 B; 1 RELEASE b":                                        "kept",
			"1 A; 1 RELEASE b; 1 RELEASE a":                                "acquire",
			"1 A; 1 RELEASE b; wait; wait; wait":                           "acquire",
			"1 SELECT 1":                                                   "",
			"1 SELECT 1; 1 MULTI; 1 DISCARD":                               "",
			"1 SELECT 99":                                                  "acquire",
			"1 SELECT 1; 1 A; 1 SELECT 0":                                  "acquire",
			"1 SELECT 1; restart n1":                                       "acquire",
			"1 MULTI; 1 A":                                                 "multi",
			"1 SUBSCRIBE c; 1 A":                                           "subscribed",
			"1 SUBSCRIBE c; 1 UNSUBSCRIBE":                                 "acquire",
			"1 SUBSCRIBE c; restart n1":                                    "acquire",
		},
		"try-sentinel": {
			"1 A; 1 PEXPIRE lock 100; 1 B":                                            "copied",
			"1 A; 1 GETDEL lock; 1 B":                                                 "copied",
			"1 A; 1 SET x 1; 1 DEL lock x; 1 B":                                       "copied",
			"1 A; 1 MULTI; 1 DEL lock; 1 EXEC; 1 B":                                   "copied",
			"1 A; 1 EVAL redis.call('del','lock') 0; 1 B":                             "copied",
			"1 A; cut; 1 DEL lock; 1 B":                                               "crash",
			"1 A; crash n1; wait; 2 B":                                                "alone",
			"cut; 1 A; crash n1":                                                      "election",
			"cut; 1 A; wait; wait; crash n1":                                          "nobody",
			"cut; 1 A; crash n1; wait; 2 A":                                           "same-value",
			"cut; 1 SETNX lock a; crash n1; wait; 2 SETNX lock b":                     "two.failover",
			"cut; 1 SET lock a NX PX 5000; 1 PEXPIRE lock 90000; crash n1; wait; 2 B": "two.failover",
		},
		"try-five-nodes": {
			"crash n4; crash n5; 12345 A":                        "quorum",
			"crash n3; crash n4; crash n5; 12345 A":              "split",
			"123 A; restart n1; 12345 RELEASE a; 23 A":           "more",
			"1 A; 2 A; 3 A; 1 DEL lock; 12345 B":                 "leftover",
			"123 A; 1 RELEASE a":                                 "leftover",
			"12345 A; 1 RELEASE a":                               "",
			"1 A; 1 A; 23 A":                                     "quorum",
			"345 A; 12345 SET lock b":                            "overwritten",
			"123 A; 12345 DEL lock":                              "deleted",
			"123 A; 12345 B":                                     "split",
			"12345 A; 12345 B":                                   "split",
			"12345 A; 12345 B; 12345 RELEASE b":                  "forget",
			"123 A; 12345 B; 4 RELEASE b":                        "leftover",
			"123 A; 12345 B; 4 RELEASE b; restart n1; 14 B":      "leftover",
			"345 A; 12345 B; restart n3; 12345 B":                "leftover",
			"123 A; crash n1; 12345 B; wait":                     "split",
			"123 A; 12345 B; 12345 RELEASE b; restart n1":        "quorum.lost",
			"123 A; 12345 B; 12345 RELEASE b; restart n1; 45 B":  "more",
			"123 A; 12345 B; 12345 RELEASE b; restart n1; 451 B": "two.quorum",
			"12345 A; 12345 A":                                   "quorum",
			"123 SET lock a":                                     "unguarded",
			"12 A; restart n1; 1 A; 345 B":                       "split",
			"123 A; 123 PEXPIRE lock 100; 123 B":                 "quorum",
			"123 A; 12345 B; restart n1; 1 B":                    "leftover",
		},
	} {
		for script, want := range hints {
			if got := hintAfter(t, play, id, script).Name; got != want {
				t.Errorf("%s, %s: hint %q, want %q", id, script, got, want)
			}
		}
	}
}

func TestHintTellsOKsFromKeys(t *testing.T) {
	play := coursetest.Player(t)
	for script, keys := range map[string]int{
		"12345 A; crash n1; crash n2; crash n3":                     2,
		"12345 A; crash n1; crash n2; crash n3; crash n4; crash n5": 0,
	} {
		if h := hintAfter(t, play, "try-five-nodes", script); h.Name != "quorum.down" || h.Votes != 5 || h.Keys != keys {
			t.Errorf("%s: hint %+v, want 5 votes and %d keys", script, h, keys)
		}
	}
}

func TestNoHintAfterALimit(t *testing.T) {
	const endless = "12345 EVAL while(true)do(type)(1)end 0"
	if h := hintAfter(t, coursetest.Player(t), "try-five-nodes", endless+";"+endless+"; wait"); h.Name != "" {
		t.Errorf("hint %+v", h)
	}
}
