package tap_test

import (
	"testing"

	"lockstep/internal/playground/shop"
	"lockstep/internal/playground/tap"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/thing"
)

// calledHarmless returns when the hint first calls the last tap harmless, and whether it ever does.
func (v visit) calledHarmless() (trace.Time, bool) {
	var st trace.State
	for i, e := range v.events {
		st.Apply(e)
		endsInstant := i+1 == len(v.events) || v.events[i+1].T > e.T
		if e.T >= v.expected.T && endsInstant && shop.HintAt(&st).Key == "shop.hint.harmless" {
			return e.T, true
		}
	}
	return 0, false
}

func TestNoDamageFollowsTheHintThatAFaultWasHarmless(t *testing.T) {
	hints := 0
	tapAtRandom(t, nil, func(_, v visit) {
		if at, ok := v.calledHarmless(); ok {
			hints++
			if shop.StockOf(v.stateAt(at)).Sum() != v.stock().Sum() {
				t.Errorf("%s is called harmless at %v", v.run.Link(), at)
			}
		}
	})
	if hints == 0 {
		t.Error("no fault was called harmless")
	}
}

func TestAPauseIsNotHarmlessWhileItsClientWorksOnAnExpiredGrant(t *testing.T) {
	v := open(t, shop.Single)
	grant, _ := tap.TimeOf(v.events, &run.Action{When: &run.Trigger{Kind: trace.Hold, Nth: 2}})
	actions, pause := tap.Run{Events: v.events}.Tap(thing.Thing{Kind: thing.Client, Name: "B"}, grant-1)
	actions[0].For = 9600 * trace.Millisecond // B resumes between two of A's orders
	v.expected = pause
	v = v.play(actions)
	if at, ok := v.calledHarmless(); ok || !v.stock().Damaged() {
		t.Errorf("called harmless: %t, at %v; the stock is %+v", ok, at, v.stock())
	}
}

func TestACrashAfterTheCopyIsCalledHarmlessAtTheFailover(t *testing.T) {
	v := open(t, shop.Sentinel).tap("node:n1", 3*second)
	promoted := v.stateAt(10 * second).Node("n2").Promoted
	if at, _ := v.calledHarmless(); promoted == 0 || at != promoted {
		t.Errorf("n2 is promoted at %v, and the hint comes at %v", promoted, at)
	}
}
