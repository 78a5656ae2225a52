package explore

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"lockstep/lessons"
	"lockstep/server/checker/faultsweep"
	"lockstep/sim/goal"
	"lockstep/sim/matrix"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/text/phrase"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

var library = sync.OnceValue(func() *scenario.Library {
	l := must(scenario.Open(lessons.FS))
	must(matrix.Load(lessons.FS, l))
	return l
})

var catalogs = sync.OnceValue(func() map[string]phrase.Catalog { return must(lessons.Catalogs(lessons.FS)) })

func newPool(t testing.TB, size int) *Pool {
	pool := NewPool(library(), size)
	t.Cleanup(pool.Close)
	return pool
}

func runOf(name string, params ...string) run.Run {
	r := run.Run{Scenario: name}
	for _, p := range params {
		name, value, _ := strings.Cut(p, "=")
		r.Params = append(r.Params, run.Param{Name: name, Value: value})
	}
	return r
}

func mustSearch(t testing.TB, base run.Run, o Options, player Player) *Result {
	t.Helper()
	result, err := Search(t.Context(), base, o, player)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

func traceOf(t testing.TB, pool *Pool, r run.Run) (events []trace.Event) {
	t.Helper()
	if err := pool.Play(t.Context(), &r, 0, func(e []trace.Event) { events = slices.Clone(e) }); err != nil {
		t.Fatal(err)
	}
	return events
}

func breaks(t testing.TB, pool *Pool, r run.Run) (broken bool) {
	t.Helper()
	if err := pool.Play(t.Context(), &r, 0, func(e []trace.Event) { broken = e[len(e)-1].Verdict == trace.VerdictBroken }); err != nil {
		t.Fatal(err)
	}
	return broken
}

// hookedPlayer calls a function before each run.
type hookedPlayer struct {
	*Pool
	before func(*run.Run) error
}

func (p hookedPlayer) Play(ctx context.Context, r *run.Run, until trace.Time, inspect func([]trace.Event)) error {
	if err := p.before(r); err != nil {
		return err
	}
	return p.Pool.Play(ctx, r, until, inspect)
}

func TestFindsMinimalFailures(t *testing.T) {
	pool, engine := newPool(t, 1), world.NewEngine()
	defer engine.Close()
	for _, c := range []struct {
		name, faults string
		base         run.Run
		want         int
	}{
		{"already broken", "pause", runOf("paused-redlock"), 0},
		{"start time alone", "pause", runOf("S4.D", "clients.B.start=1m"), 0},
		{"rival must start later", "pause", runOf("redlock"), 1},
		{"stall", "stall", runOf("S6.D", "faults=[]"), 1},
		{"late write", "delay", runOf("S7.K", "faults=[]"), 1},
		{"duplicated write", "duplicate", runOf("redlock", "fencing=on"), 1},
		{"failover", "crash", runOf("S10.F", "faults=[]"), 1},
		{"split brain", "partition", runOf("S11.F", "faults=[]"), 1},
		{"cluster failover", "crash", runOf("cluster-failover", "faults=[]"), 1},
		{"isolated shard", "partition", runOf("S11.FC", "faults=[]", "clients.A.work={on: invoice-42, takes: 8s, write_at: 6s}"), 1},
		{"another slot", "crash", runOf("cluster-failover", "faults=[]", "lock.key=fence:invoice-42"), 1},
		{"client clock", "clock", runOf("S18.G", "faults=[]"), 1},
		{"bare quorum", "partition,crash", runOf("redlock", "network.latency=2ms"), 2},
		{"contended vote", "flush", runOf("redlock"), 1},
		{"majority flushed", "flush", runOf("redlock", "network.latency=2ms"), 3},
		{"write between a rival's read and write", "pause", runOf("redlock",
			"resources.invoice-42.guard=fencing", "lock.fence=consensus", "clients.B.work.write_at=1ms"), 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			kinds := must(faultsweep.ParseFaults(c.faults))
			result := mustSearch(t, c.base, Options{Faults: kinds, MaxFaults: 3, Budget: 200}, pool)
			if !result.Found || !result.Minimal || len(result.Run.Actions) != c.want {
				t.Fatalf("found %v, minimal %v, %d faults; want %d", result.Found, result.Minimal, len(result.Run.Actions), c.want)
			}
			events := must(library().Play(engine, must(run.Parse(library().Link(&result.Run))), 0))
			if got := events[len(events)-1].Verdict; got != trace.VerdictBroken {
				t.Errorf("the link replays as %s", got)
			}
			for i, a := range result.Run.Actions {
				fewer := result.Run
				fewer.Actions = without(fewer.Actions, i)
				if breaks(t, pool, fewer) || !slices.Contains(kinds, a.Verb) || *duration(&a)%trace.Millisecond != 0 {
					t.Errorf("fault is redundant, not allowed or not rounded: %+v", a)
				}
			}
			for lang, c := range catalogs() {
				sentences := Explain(c, result)
				if text := strings.Join(sentences, " "); len(sentences) != 4 || strings.Contains(text, "{") {
					t.Errorf("%s: %q", lang, sentences)
				}
			}
		})
	}
}

func TestWorkersDoNotChangeTheResult(t *testing.T) {
	o := Options{Faults: []run.Verb{run.Clock, run.Drop}, MaxFaults: 3, Budget: 200}
	base := runOf("redlock", "network.latency=2ms")
	one := mustSearch(t, base, o, newPool(t, 1))
	o.Workers = 5
	five := mustSearch(t, base, o, newPool(t, 5))
	if !one.Found || one.Runs != five.Runs || one.Run.Link() != five.Run.Link() {
		t.Errorf("one worker: %d runs, %+v; five: %d runs, %+v", one.Runs, one.Run, five.Runs, five.Run)
	}
}

func TestTheHeadlineSaysThatTimeRanOut(t *testing.T) {
	pool, past := newPool(t, 1), time.Unix(1, 0)
	for want, o := range map[string]Options{
		"The search ran out of time after one run, without a result.": {Deadline: past},
		"No failure found in one run.":                                {Deadline: past, Budget: 1},
	} {
		if got := Title(catalogs()["en"], mustSearch(t, runOf("redlock"), o, pool)); got != want {
			t.Errorf("with a budget of %d: got %q, want %q", o.Budget, got, want)
		}
	}
}

func TestLimits(t *testing.T) {
	pool := newPool(t, 1)
	if late := mustSearch(t, runOf("redlock"), Options{Deadline: time.Unix(1, 0)}, pool); late.Runs != 1 {
		t.Errorf("%d runs after the deadline", late.Runs)
	}
	for budget := 1; budget < 20; budget++ {
		o, played := Options{Budget: budget, MaxFaults: budget % 3}, 0
		result := mustSearch(t, runOf("redlock"), o, hookedPlayer{pool, func(r *run.Run) error {
			if played++; len(r.Actions) > o.MaxFaults {
				return errors.New("too many faults")
			}
			return nil
		}})
		if played != result.Runs || played > budget || result.Found != breaks(t, pool, result.Run) {
			t.Errorf("budget %d: played %d, reported %d, found %v", budget, played, result.Runs, result.Found)
		}
	}
}

func TestGoals(t *testing.T) {
	pool := newPool(t, 1)
	for text, base := range map[string]run.Run{
		"violated(deadlock)":        runOf("S2.B", "faults=[]"),
		"violated(foreign-release)": runOf("S5.C", "faults=[]"),
		"refused(A)":                runOf("redlock", "fencing=on"),
		"outcome(stuck)":            runOf("redlock"),
	} {
		g := must(goal.Parse(text))
		if result := mustSearch(t, base, Options{MaxFaults: 3, Goal: g}, pool); !result.Found || !g.Met(traceOf(t, pool, result.Run)) {
			t.Errorf("%s: not met", text)
		}
	}
	_, err := Search(t.Context(), runOf("redlock"), Options{Goal: must(goal.Parse("writes(Z)"))}, pool)
	if _, ok := errors.AsType[*goal.Error](err); !ok {
		t.Errorf("unknown client: %v", err)
	}
}

func TestExplanationFollowsTheGoal(t *testing.T) {
	pool, o := newPool(t, 1), Options{Budget: 1, Goal: must(goal.Parse("violated(foreign-release)"))}
	for name, want := range map[string]string{"foreign-release": "A deleted B’s key", "redlock": "deletes another client’s key"} {
		if got := strings.Join(Explain(catalogs()["en"], mustSearch(t, runOf(name), o, pool)), " "); !strings.Contains(got, want) {
			t.Errorf("%s: %q lacks %q", name, got, want)
		}
	}
}

func TestCancelAndPanicEndTheSearch(t *testing.T) {
	pool := newPool(t, 1)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	if _, err := Search(ctx, runOf("redlock"), Options{Progress: func(Progress) { cancel() }}, pool); !errors.Is(err, context.Canceled) {
		t.Errorf("after cancel: %v", err)
	}
	_, err := Search(t.Context(), runOf("redlock"), Options{}, hookedPlayer{pool, func(*run.Run) error { panic("boom") }})
	if err == nil || !strings.Contains(err.Error(), "boom") {
		t.Errorf("after a panic: %v", err)
	}
}
