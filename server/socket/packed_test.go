package socket

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"lockstep/sim/trace"
	"lockstep/web/wire"
)

func TestPartsComeFromOneSimulation(t *testing.T) {
	c := playRealRuns(t)
	synctest.Test(t, func(t *testing.T) {
		s, want := c.serve(t, DefaultLimits()), c.traces[c.violated].Events
		p := s.connect()
		var got []trace.Event
		parts := 0
		for until := trace.Time(0); len(got) < len(want); until = got[len(got)-1].T.Add(trace.Second) {
			p.requestRun(wire.Ask{ID: 1, Run: c.violated, From: len(got), Until: until, Lang: "en", Part: true})
			for judged := false; !judged; {
				switch a := p.read().(type) {
				case *wire.Batch:
					got = append(got, a.Events...)
				case *wire.PartEnd:
					parts++
					closed, last := got[len(got)-2].T, got[len(got)-1].T
					if a.Next != len(got) || a.RunEnd != want[len(want)-1].T || closed <= until || last == closed {
						t.Errorf("the part until %v ends at %v and %v, with %+v", until, closed, last, a)
					}
				case *wire.Verdict:
					if judged = true; a.Outcome != c.wantOutcome(t, c.violated, "en") {
						t.Errorf("after %d events, the verdict is %+v", len(got), a)
					}
				default:
					t.Fatalf("got %+v", a)
				}
			}
		}
		if parts < 2 || len(s.traces.requested) != 1 || trace.Hash(got) != want[len(want)-1].Hash {
			t.Errorf("%d parts from %d simulations have the hash %s", parts, len(s.traces.requested), trace.Hash(got))
		}
	})
}

// While taps fill the server, other requests are served, a replaced tap is dropped, and one that waits
// too long is refused.
func TestTapsPastCapacity(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		limits := DefaultLimits()
		limits.Bases = 1
		s := newTestServer(t, limits)
		slow, lesson := linkOf("light", 1), linkOf("light", 2)
		release := s.traces.block(slow)
		player, reader := s.connect(), s.connect()
		s.connect().requestRun(wire.Ask{ID: 1, Run: slow, Part: true})
		synctest.Wait()
		player.requestRun(wire.Ask{ID: 1, Run: linkOf("light", 3), Part: true})
		synctest.Wait()
		player.requestRun(wire.Ask{ID: 2, Run: linkOf("light", 4), Part: true})
		start := time.Now()
		for _, part := range []bool{false, true} { // the second is cached
			reader.requestRun(wire.Ask{ID: 1, Run: lesson, Part: part})
			if b, _ := reader.readBatch(); b == nil || time.Since(start) > 0 {
				t.Errorf("another request got %+v after %v", b, time.Since(start))
			}
		}
		if _, p := player.readBatch(); p == nil || p.ID != 2 || p.Reason != wire.ReasonBusy || time.Since(start) != maxTapWait {
			t.Errorf("the tap got %+v after %v", p, time.Since(start))
		}
		release()
		synctest.Wait()
		if !slices.Equal(s.traces.requested, []string{slow, lesson}) {
			t.Errorf("played %q", s.traces.requested)
		}
		player.requestRun(wire.Ask{ID: 3, Run: linkOf("light", 4), Part: true})
		if b, p := player.readBatch(); b == nil {
			t.Errorf("the next tap got %+v", p)
		}
	})
}
