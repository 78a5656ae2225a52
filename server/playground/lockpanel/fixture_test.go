package lockpanel

import (
	"cmp"
	"net/url"
	"strings"
	"testing"

	"lockstep/server/runs/stopearly"
	"lockstep/server/testing/coursetest"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

type fixture struct {
	testing.TB
	library *scenario.Library
	engine  *world.Engine
	played  int
}

func newFixture(t testing.TB) *fixture {
	f := &fixture{TB: t, library: coursetest.Library(t), engine: world.NewEngine()}
	t.Cleanup(f.engine.Close)
	return f
}

// play goes through the run's link and stops early, as the server does.
func (f *fixture) play(r *run.Run, read func([]trace.Event)) (err error) {
	f.engine.StopEarly(stopearly.AfterClients, func() { err = f.playWhole(r, read) })
	return err
}

func (f *fixture) playWhole(r *run.Run, read func([]trace.Event)) error {
	r, err := run.Parse(f.library.Link(r))
	if err != nil {
		return err
	}
	f.played++
	f.engine.Lend(func() {
		var events []trace.Event
		if events, err = f.library.Play(f.engine, r, 0); err == nil {
			read(events)
		}
	})
	return err
}

func (f *fixture) verdict(r *run.Run) (verdict string) {
	f.Helper()
	if err := f.playWhole(r, func(events []trace.Event) { verdict = events[len(events)-1].Verdict }); err != nil {
		f.Fatal(err)
	}
	return verdict
}

// setup reads fields that are separated by spaces. A name with a dot is a parameter.
func (f *fixture) setup(typed string) *Setup {
	f.Helper()
	values, base := url.Values{}, run.Run{}
	for pair := range strings.FieldsSeq(typed) {
		name, value, _ := strings.Cut(pair, "=")
		if values.Set(name, value); strings.Contains(name, ".") {
			base.Params = append(base.Params, run.Param{Name: name, Value: value})
		}
	}
	base.Scenario = cmp.Or(values.Get("scenario"), "shop")
	s, err := Configure(f.library, base, values)
	if err != nil {
		f.Fatalf("%s: %v", typed, err)
	}
	return s
}

func (f *fixture) rows(s *Setup) []Row {
	f.Helper()
	rows, err := s.Rows(f.play)
	if err != nil {
		f.Fatalf("%s %v: %v", s.Run.Scenario, s.Run.Params, err)
	}
	return rows
}

// checkThreshold checks that a delay of a row's length does damage, and that a slightly shorter one is
// safe, whether or not the rival comes earlier too.
func (f *fixture) checkThreshold(typed string, s *Setup, row *Row) {
	f.Helper()
	atEdge := row.Run // unless the row has a chart, whose run lies past the edge
	if row.edge.length > 0 {
		d := newDuel(s, &budget{player: f.play, limit: maxSteps}).of(row)
		atEdge = d.varied(row, row.Length-either(row.Fault == Slow, d.holder.Job.WriteAt, 0)).worst.run
	}
	if got := f.verdict(atEdge); got != trace.VerdictBroken {
		f.Errorf("%s: the run at the edge of the %s row is %s", typed, row.Fault, got)
	}
	fault, arrival := atEdge.Actions[0], atEdge.Params[len(atEdge.Params)-1]
	start, _ := trace.ParseDuration(arrival.Value)
	less := fault.For/50 + 20*trace.Millisecond
	if fault.For -= less; fault.For <= 0 {
		return
	}
	for _, start := range []trace.Duration{start, max(start-less, 0)} {
		below := (&Setup{Run: *atEdge}).clone()
		below.set(arrival.Name, start.String())
		if below.Run.Actions = []run.Action{fault}; f.verdict(&below.Run) == trace.VerdictBroken {
			f.Errorf("%s: a %s of %v does damage, below the threshold", typed, row.Fault, fault.For)
		}
	}
}

func either[T any](condition bool, yes, no T) T {
	if condition {
		return yes
	}
	return no
}
