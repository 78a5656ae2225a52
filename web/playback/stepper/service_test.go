package stepper_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/server/testing/coursetest"
	"lockstep/sim/causality"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/player"
	"lockstep/web/playback/stepper"
	"lockstep/web/playground/tap"
	"lockstep/web/playground/taptarget"
	"lockstep/web/text/phrasefiles"
)

func waypointsOf(t *testing.T, events []*trace.Event) []stepper.Waypoint {
	return stepper.Waypoints(events, pacing.New(nil, events).Captions, phrasefiles.ForPlayer(coursetest.Phrases(t, "en")))
}

// waypointWith returns the first waypoint whose result contains a text.
func waypointWith(t *testing.T, points []stepper.Waypoint, text string) stepper.Waypoint {
	t.Helper()
	i := slices.IndexFunc(points, func(w stepper.Waypoint) bool { return strings.Contains(w.Result, text) })
	if i < 0 {
		t.Fatalf("no caption has %q", text)
	}
	return points[i]
}

// runOf returns the run of a scenario's name, which parameters such as "lock.ttl=1s" may follow.
func runOf(settings string) *run.Run {
	fields := strings.Fields(settings)
	r := &run.Run{Scenario: fields[0]}
	for _, param := range fields[1:] {
		name, value, _ := strings.Cut(param, "=")
		r.Params = append(r.Params, run.Param{Name: name, Value: value})
	}
	return r
}

// describe returns a pane's functions, marks and notes.
func describe(pane stepper.ScriptPane) string {
	var marks, notes []string
	for _, m := range pane.Marks {
		mark := fmt.Sprintf("%c %s", 'A'+m.Client, m.Block)
		if m.Paused {
			mark += " paused"
		}
		marks = append(marks, mark)
	}
	for _, n := range pane.Notes {
		notes = append(notes, fmt.Sprintf("%c %s", 'A'+n.Client, n.Text))
	}
	return fmt.Sprint(pane.Functions, " ", strings.Join(marks, ", "), "; ", strings.Join(notes, ", "))
}

func TestScriptPane(t *testing.T) {
	for _, tt := range []struct{ name, settings, caption, want string }{
		{
			"a failed attempt ends inside acquire", "redlock-steps", "All 5 nodes refuse",
			`[service acquire] B decide, B call-acquire, A if-unpaid; A acquired, A "unpaid"`,
		},
		{
			"the rival waits for its retry", "redlock-steps", "The charge succeeds",
			`[service acquire] A charge, B retry-later; A acquired, A "unpaid", A charged, B null`,
		},
		{
			"A checks its lock before it pauses", "redlock-steps-pause", "The check passes",
			`[service acquire] A stop-before-charge; A acquired, A "unpaid", A false, 7.8 s left`,
		},
		{
			"fencing has the same check", "redlock-steps-fencing", "The check passes",
			`[service check] A stop-before-charge; A acquired, A 1, A "unpaid", A false, 7.8 s left`,
		},
		{
			"a node's clock does not expire A's own lock", "redlock-steps-clock", "key expires there",
			`[service acquire] A if-unpaid; A quorum lost, A "unpaid"`,
		},
		{
			"A's check passes without a quorum", "redlock-steps-clock", "Yet only 2 of 5 nodes",
			`[service acquire] A stop-before-charge, B charge; A quorum lost, A "unpaid", A false, 2.8 s left, B acquired, B "unpaid", B false, 8.8 s left, B charged`,
		},
		{
			"a client without a check pauses at the if", "redlock-steps-pause lock.stop_at_validity=false", "still believes that the invoice is unpaid",
			`[service acquire] A if-unpaid, B returned; A lock expired, A "unpaid", B released, B "unpaid", B charged`,
		},
		{
			"B passes the waiting A", "redlock-steps-pause", "The charge succeeds",
			`[service acquire] B charge, A charge paused; A lock expired, A "unpaid", A false, 7.8 s left, B acquired, B "unpaid", B false, 8.8 s left, B charged`,
		},
		{
			"A resumes with its old status", "redlock-steps-pause", "still believes that the invoice is unpaid",
			`[service acquire] A charge, B returned; A lock expired, A "unpaid", A false, 7.8 s left, B released, B "unpaid", B false, 8.8 s left, B charged`,
		},
		{
			"A charges again", "redlock-steps-pause", "pays twice",
			`[service acquire] A charge, B returned; A lock expired, A "unpaid", A false, 7.8 s left, A charged again, B released, B "unpaid", B false, 8.8 s left, B charged`,
		},
		{
			"the token is the service's own step", "redlock-steps-fencing", "A gets fencing token 1",
			`[service check] A issue-token, A obtain-fence; A acquired, A 1`,
		},
		{
			"the service checks the lock after the token", "redlock-steps-fencing", "A holds the lock and works",
			`[service check] A check-lock; A acquired, A 1`,
		},
		{
			"the read raises the highest token if Redis issued it", "redlock-steps-fencing lock.fence=redis", "raises the highest fencing token to 2",
			`[service check] B higher-token, B read-status, A charge paused; A lock expired, A 1, A "unpaid", A false, 7.8 s left, B acquired, B 2, B "unpaid"`,
		},
		{
			"the check stays during the release", "redlock-steps-fencing", "Keys deleted: 5",
			`[service check release] B release, B call-release, A charge paused; A lock expired, A 1, A "unpaid", A false, 7.8 s left, B released, B 2, B "unpaid", B false, 8.8 s left, B charged`,
		},
		{
			"the stale charge is rejected", "redlock-steps-fencing", "too old",
			`[service check] A lower-token, A charge, B returned; A lock expired, A 1, A "unpaid", A false, 7.8 s left, A rejected, B released, B 2, B "unpaid", B false, 8.8 s left, B charged`,
		},
		{
			"an expired lock is not called released", "redlock-steps-fencing", "The run ends",
			`[service check release] ; A lock expired, A 1, A "unpaid", A false, 7.8 s left, A rejected, B released, B 2, B "unpaid", B false, 8.8 s left, B charged`,
		},
		{
			"a client that checks its lock stops there", "redlock-steps-pause clients.A.work.takes=20s clients.A.work.write_at=15s", "has lost the lock",
			`[service acquire] A stop-before-charge; A acquired, A "unpaid", A true`,
		},
	} {
		t.Run(tt.name, func(t *testing.T) {
			points := waypointsOf(t, play(t, runOf(tt.settings)))
			if got := describe(waypointWith(t, points, tt.caption).Script); got != tt.want {
				t.Errorf("\n got %s\nwant %s", got, tt.want)
			}
		})
	}
}

func TestAReleaseNeedsAQuorumOfDeletedKeys(t *testing.T) {
	for _, tt := range []struct {
		name               string
		cutOff             []string
		lead, result, note string
	}{
		{"no node replies", []string{"n1", "n2", "n3", "n4", "n5"}, "A tries to release the lock.", "Keys deleted: 0", "keys deleted: 0"},
		{"a minority replies", []string{"n1", "n2", "n3"}, "A tries to release the lock.", "Keys deleted: 2", "keys deleted: 2"},
		{"a quorum replies", []string{"n1", "n2"}, "A releases the lock.", "Keys deleted: 3", "released"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := runOf("redlock-steps")
			holds := &run.Trigger{Kind: trace.Hold, Who: "A", Nth: 1}
			r.Actions = []run.Action{{When: holds, Verb: run.Partition, Cut: [][]string{{"A"}, tt.cutOff}}}
			points := waypointsOf(t, play(t, r))

			isRelease := func(w stepper.Waypoint) bool { return w.Lead == tt.lead && strings.HasPrefix(w.Result, tt.result) }
			i := slices.IndexFunc(points, isRelease)
			if i < 0 {
				t.Fatalf("no caption says %q and %q", tt.lead, tt.result)
			}
			if got := describe(points[i].Script); !strings.Contains(got, "; A "+tt.note+",") {
				t.Errorf("got %s, want the note %q", got, tt.note)
			}
		})
	}
}

func TestServiceIsListedOnlyIfItDescribesEveryClient(t *testing.T) {
	for settings, want := range map[string]bool{
		"redlock-steps":  true,
		"paused-redlock": true,
		"redlock-steps resources.invoice-42.kind=stock":      false,
		"redlock-steps lock.watchdog=3s":                     false,
		"redlock-steps clients.B.lock.stop_at_validity=true": false,
	} {
		functions := stepper.FirstScriptPane(play(t, runOf(settings))).Functions
		if got := slices.Contains(functions, stepper.ServiceFunction); got != want {
			t.Errorf("%s lists the service: got %v, want %v", settings, got, want)
		}
	}
}

func TestAPressDoesNotShowItsNotesEarly(t *testing.T) {
	points := waypointsOf(t, play(t, runOf("redlock-steps-pause")))
	for i, w := range points[:len(points)-1] {
		if got := w.Toward(points[i+1], w.Seq+1).Script.Notes; !slices.Equal(got, w.Script.Notes) {
			t.Errorf("after %q: got %v, want %v", w.Result, got, w.Script.Notes)
		}
	}
}

// pausedAtEachStep returns the traces in which a tap pauses either client at one of a run's waypoints.
func pausedAtEachStep(t *testing.T, settings string) map[string][]*trace.Event {
	traces := map[string][]*trace.Event{}
	events := play(t, runOf(settings))
	steps := player.Steps(events, true)
	points := waypointsOf(t, events)

	for i, w := range points[:len(points)-1] {
		happened := steps[slices.IndexFunc(steps, func(s player.Step) bool { return s.End > w.Seq })].End
		for _, client := range []string{"A", "B"} {
			actions, fault := tap.Run{Events: events}.TapAfter(taptarget.Thing{Kind: taptarget.Client, Name: client}, happened)
			if fault == nil { // the scenario has paused this client already
				continue
			}
			r := runOf(settings)
			r.Actions = actions
			traces[fmt.Sprintf("%s pauses at step %d, %q", client, i, w.Result)] = play(t, r)
		}
	}
	return traces
}

// With its check of the lock, a paused B may give up after its token has shut A out, and then nobody charges.
func TestFencingNeverChargesTwice(t *testing.T) {
	for name, events := range pausedAtEachStep(t, "redlock-steps-fencing") {
		if got := len(causality.AppliedWrites(events, "")); got > 1 {
			t.Errorf("%s: got %d charges, want at most 1", name, got)
		}
	}
}

// The database issues the tokens, so it needs none on reads.
func TestFencingChargesOnceUnlessBothGiveUp(t *testing.T) {
	for name, events := range pausedAtEachStep(t, "redlock-steps-fencing lock.stop_at_validity=false lock.fence_on_read=false") {
		want := 1
		if strings.HasPrefix(name, "B pauses") && strings.Contains(name, "B gets fencing token") {
			want = 0 // B's token has shut A out, and B then finds that its own lock has expired
		}
		if got := len(causality.AppliedWrites(events, "")); got != want {
			t.Errorf("%s: got %d charges, want %d", name, got, want)
		}
	}
}

// This is the control of the test above.
func TestFencingOfWritesAloneCanChargeTwice(t *testing.T) {
	for _, events := range pausedAtEachStep(t, "redlock-steps-fencing lock.stop_at_validity=false lock.fence=redis lock.fence_on_read=false") {
		if len(causality.AppliedWrites(events, "")) == 2 {
			return
		}
	}
	t.Error("no pause charges the customer twice")
}

// pausedAt returns the waypoints of the run with fencing, in which A also pauses for 20 s at an event.
func pausedAt(t *testing.T, when run.Trigger) []stepper.Waypoint {
	when.Nth = 1
	r := runOf("redlock-steps-fencing")
	r.Actions = []run.Action{{When: &when, Verb: run.Pause, Of: run.OfClient, Target: "A", For: 20 * trace.Second}}
	return waypointsOf(t, play(t, r))
}

func TestAPauseInsideAcquireKeepsItsVariables(t *testing.T) {
	points := pausedAt(t, run.Trigger{Kind: trace.Decide, Who: "A"})
	for _, caption := range []string{"A pauses", "A resumes"} {
		values := waypointWith(t, points, caption).Script.Values
		if want := (stepper.Value{Slot: stepper.Votes, Text: "5 of 5"}); !slices.Contains(values, want) {
			t.Errorf("at %q: got %v, want %v among them", caption, values, want)
		}
	}
}

func TestALateTokenFailsTheServicesCheck(t *testing.T) {
	points := pausedAt(t, run.Trigger{Kind: trace.Deliver, Who: "invoice-42"})
	for caption, want := range map[string]string{
		"A pauses":                "A obtain-fence paused; A acquired",
		"expired in the meantime": "A check-lock, B returned; A lock expired, A 1,",
		"A gives up":              "A release, A call-release, B returned; A lock expired, A 1,",
	} {
		if got := describe(waypointWith(t, points, caption).Script); !strings.Contains(got, want) {
			t.Errorf("at %q: got %s, want %s in it", caption, got, want)
		}
	}
}

func TestOnlyTheFirstAttemptGoesNodeByNode(t *testing.T) {
	startsAttempt := regexp.MustCompile("Step 1|runs steps|asks for the lock")
	for _, tt := range []struct {
		name, scenario string
		crash          string
		want           []int // the presses of each attempt
	}{
		{name: "a refusal and a success", scenario: "redlock-steps", want: []int{9, 1, 1}},
		{name: "a second holder", scenario: "redlock-steps-pause", want: []int{9, 1}},
		{name: "a node is down, and B's success is like A's", scenario: "redlock-steps", crash: "n3", want: []int{9, 9, 1}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := runOf(tt.scenario)
			if tt.crash != "" {
				r.Actions = []run.Action{{Verb: run.Crash, Target: tt.crash}}
			}

			var got []int
			for _, w := range waypointsOf(t, play(t, r)) {
				text := w.Lead + w.Result
				if startsAttempt.MatchString(text) {
					got = append(got, 0)
				}
				if startsAttempt.MatchString(text) || strings.Contains(text, "Step ") {
					got[len(got)-1]++
				}
			}
			if !slices.Equal(got, tt.want) {
				t.Errorf("the attempts take %v presses, want %v", got, tt.want)
			}
		})
	}
}

func TestAcquireHasNoResultWhileItRuns(t *testing.T) {
	inAcquire := []stepper.Block{
		stepper.ReadClock, stepper.AskNodes, stepper.ReadClockAgain, stepper.Decide, stepper.Hold, stepper.Unlock,
	}
	for _, scenario := range []string{"redlock-steps", "redlock-steps-fencing"} {
		for name, events := range pausedAtEachStep(t, scenario) {
			for _, w := range waypointsOf(t, events) {
				for _, mark := range w.Script.Marks {
					isResult := func(n stepper.Note) bool { return n.Client == mark.Client && n.Block == stepper.CallAcquire }
					if slices.Contains(inAcquire, mark.Block) && slices.ContainsFunc(w.Script.Notes, isResult) {
						t.Errorf("%s, %s, at %q: got %s, want no result of acquire", scenario, name, w.Result, describe(w.Script))
					}
				}
			}
		}
	}
}
