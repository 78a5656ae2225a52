package pacing

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"lockstep/server/testing/coursetest"
	"lockstep/sim/causality"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/playback/keyevents"
	"lockstep/web/playback/walltime"
)

func script(t *testing.T, scenario string, seed uint64) *Script {
	t.Helper()
	events, err := coursetest.Player(t)(&run.Run{Scenario: scenario, Seed: seed})
	if err != nil {
		t.Fatal(err)
	}
	return New(nil, causality.Pointers(events))
}

func TestEveryScenario(t *testing.T) {
	for _, name := range coursetest.Library(t).Names() {
		t.Run(name, func(t *testing.T) {
			for seed := range uint64(2) {
				s := script(t, name, seed)
				checkClock(t, s)
				if s.charted {
					return
				}
				checkCauses(t, s)
				if name == "shop" { // see TestShopHurriesOnlyItsRoutine
					continue
				}
				checkFlights(t, s)
				checkRests(t, s)
			}
		})
	}
}

func checkClock(t *testing.T, s *Script) {
	for i, c := range s.Cues {
		if i > 0 && c.Position <= s.Cues[i-1].Position {
			t.Fatalf("event %d is not after the one before", i)
		}
		if s.TimeAt(c.Position) != c.T || s.PositionOf(c.T) < c.Position {
			t.Fatalf("the clock shows %d at event %d, which is at %d", s.TimeAt(c.Position), i, c.T)
		}
	}
}

// slack covers the microseconds that keep simultaneous events in order.
const slack = ms

// checkCauses checks that no effect appears before its cause.
func checkCauses(t *testing.T, s *Script) {
	byName := make(map[string]*Flight)
	for _, f := range s.Flights {
		byName[f.Msg] = f
	}
	heard := make(map[string]walltime.Span) // by machine, when its latest shown event appeared
	for _, c := range s.Cues {
		if !c.Shown {
			continue
		}
		f, machine := byName[c.Msg], cmp.Or(string(c.Node), c.Who)
		switch {
		case c.Kind == trace.Send:
			if f.Start+slack < heard[c.From] {
				t.Errorf("%s leaves before an earlier event of its sender", c.Msg)
			}
			continue
		case f != nil && c.Kind != trace.Timeout && c.At < f.End:
			t.Errorf("%v %s appears before its message lands", c.Kind, c.Msg)
		case c.At+slack < heard[machine]:
			t.Errorf("%v %d overtakes an earlier event of %s", c.Kind, c.Seq, machine)
		}
		heard[machine] = c.At
	}
}

// checkFlights checks how long messages fly, and which may fly together.
func checkFlights(t *testing.T, s *Script) {
	for i, f := range s.Flights {
		took := f.End - f.Start
		if took < 850*ms || !f.Slow && took != 850*ms {
			t.Errorf("%s flies for %d", f.Msg, took)
		}
		if f.landing != nil && f.landing.T.Sub(f.T) > 20*trace.Millisecond && !f.Slow {
			t.Errorf("%s is slow, but does not wait", f.Msg)
		}
		if f.Purpose == trace.ToWrite && !f.IsReply && f.Start+slack < s.Cues[f.Seq].At+400*ms {
			t.Errorf("%s leaves without a pause", f.Msg)
		}
		for _, other := range s.Flights[:i] {
			gap := max(f.End-other.End, other.End-f.End)
			switch {
			case f.Slow || other.Slow || gap >= 850*ms:
			case f.Purpose != other.Purpose || f.IsReply != other.IsReply:
				t.Errorf("%s and %s fly together", f.Msg, other.Msg)
			case gap < 60*ms || f.IsReply && gap < 300*ms:
				t.Errorf("%s and %s land %d apart", f.Msg, other.Msg, gap)
			}
		}
	}
}

// checkRests checks that no message is sent, and no other kind of thing happens, during a rest.
func checkRests(t *testing.T, s *Script) {
	rests := map[trace.Kind]walltime.Span{
		trace.Deliver: 250, trace.Exec: 450, trace.Hold: 600, trace.Write: 900, trace.Expire: 900, trace.Violation: 900, trace.Fault: 1200, trace.Promote: 1300,
	}
	shown := slices.DeleteFunc(slices.Clone(s.Cues), func(c Cue) bool { return !c.Shown })
	for i, c := range shown {
		rested := c.At + rests[c.Kind]*ms - slack
		for _, f := range s.Flights {
			volley := f.IsReply && c.Kind == trace.Deliver && isReply(c.Msg)
			if !volley && f.Seq > c.Seq && f.Start > c.At && f.Start < rested {
				t.Errorf("%s leaves during the rest after %v %d", f.Msg, c.Kind, c.Seq)
			}
		}
		for _, next := range shown[i+1:] {
			independent := slices.Contains([]trace.Kind{trace.Hold, trace.Expire, trace.Fault, trace.End}, next.Kind)
			if keyevents.ExpiresByJump(c.Event, next.Event) {
				continue // see TestAClockJumpAppearsWithItsExpiry
			}
			if independent && next.Kind != c.Kind && next.At < rested {
				t.Errorf("%v %d is during the rest after %v %d", next.Kind, next.Seq, c.Kind, c.Seq)
			}
		}
	}
}

func TestQuietGaps(t *testing.T) {
	for gap, want := range map[trace.Duration]walltime.Span{19: 0, 250: 400, 750: 800, 3750: 1600, 60_000: 1800} {
		if got := quiet(gap * trace.Millisecond); got != want*ms {
			t.Errorf("%d ms take %d, want %d ms", gap, got, want)
		}
	}
}

// story lists what flies, with one word for each volley.
func story(s *Script) string {
	var told []string
	for _, f := range slices.SortedStableFunc(slices.Values(s.Flights), func(a, b *Flight) int { return cmp.Compare(a.Start, b.Start) }) {
		word := string(f.Purpose)
		if f.IsReply {
			word = "<" + word
		}
		if f.Lost {
			word += "!"
		}
		told = append(told, word)
	}
	return strings.Join(slices.Compact(told), " ")
}

func TestOnlyNewsFlies(t *testing.T) {
	for scenario, want := range map[string]string{
		"failover": "acquire replicate! <acquire <read ping! vote <vote configure acquire <acquire <read write release write configure copy",
		"redlock":  "acquire <acquire <read acquire <acquire write release acquire <acquire <read release",
	} {
		if got := story(script(t, scenario, 0)); got != want {
			t.Errorf("%s:\n got %s\nwant %s", scenario, got, want)
		}
	}
}

func TestTheGuardTakesItsTime(t *testing.T) {
	var got []walltime.Span
	for _, f := range script(t, "numbered-writer", 0).Flights {
		if f.Purpose == trace.ToWrite {
			got = append(got, (f.Decided-f.End)/ms)
		}
	}
	if want := []walltime.Span{200 + 550, 1200}; !slices.Equal(got, want) {
		t.Errorf("the first write passes, and the stale one is rejected, after %v ms; want %v", got, want)
	}
}

func TestALiveSessionShowsOnlyWhatItObserved(t *testing.T) {
	cues, origin := script(t, "failover", 0).Cues, new(trace.State)
	origin.Apply(cues[0].Event)
	var events []*trace.Event
	for _, c := range cues[1:] {
		events = append(events, c.Event)
	}
	if got := story(New(origin, events)); strings.Contains(got, "!") || !strings.Contains(got, "vote") {
		t.Errorf("got %s", got)
	}
}

func TestAStopAtOneVoteLeavesTheNextInTheAir(t *testing.T) {
	s := script(t, "redlock", 0)
	votes := slices.DeleteFunc(slices.Clone(s.Cues), func(c Cue) bool { return c.Kind != trace.Deliver || c.Who != "A" })
	if left := votes[3].At - s.PositionOf(votes[2].T); left != tallyGap {
		t.Errorf("the fourth vote lands %d after the stop at the third", left)
	}
}
