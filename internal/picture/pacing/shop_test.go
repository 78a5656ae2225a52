package pacing

import (
	"testing"

	"lockstep/internal/picture/beats"
	"lockstep/internal/playground/shop"
	"lockstep/internal/testing/coursetest"
	"lockstep/sim/because"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

func TestShopHurriesOnlyItsRoutine(t *testing.T) {
	engine := world.NewEngine()
	defer engine.Close()
	for _, setup := range shop.Setups {
		r := run.Run{Scenario: shop.Scenario}
		setup.Apply(&r)
		r.Actions = []run.Action{{At: trace.Time(9 * trace.Second), Verb: run.Pause, Of: run.OfClient, Target: "A", For: 10 * trace.Second}}
		events, err := coursetest.Library(t).Play(engine, &r, trace.Time(25*trace.Second))
		if err != nil {
			t.Fatal(err)
		}
		s := New(nil, because.Pointers(events))
		checkClock(t, s)
		checkCauses(t, s)
		if order := s.Captions[2].At - s.Captions[1].At; !s.Captions[1].Quick || order < 5000*ms || order > 7000*ms {
			t.Errorf("%s: a routine order takes %d ms", setup, order/ms)
		}
		told, damaged := make(map[int]bool), false
		for _, c := range s.Captions {
			told[c.Opens], damaged = true, damaged || c.Kind == beats.Damage
		}
		if !damaged {
			t.Errorf("%s: no beat tells the damage", setup)
		}
		for _, f := range s.Flights {
			took := f.End - f.Start
			if told[f.Seq] && took != FlightTime || f.T < r.Actions[0].At && !f.Slow && took != 300*ms {
				t.Errorf("%s: %s flies for %d ms", setup, f.Msg, took/ms)
			}
		}
	}
}
