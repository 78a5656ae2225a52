package socket

import (
	"context"
	"crypto/sha256"
	"errors"
	"maps"
	"reflect"
	"slices"
	"testing"
	"testing/synctest"

	"lockstep/lessons"
	"lockstep/server/connections/fairqueue"
	"lockstep/server/runs"
	"lockstep/sim/causality"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/text/verdict"
	"lockstep/web/wire"
)

// realRuns holds the traces of two real runs: one violates mutual exclusion and one is safe.
type realRuns struct {
	violated, safe string // the links of the two runs
	traces         map[string]runs.Trace
}

func playRealRuns(t testing.TB) *realRuns {
	t.Helper()
	library, err := scenario.Open(lessons.FS)
	if err != nil {
		t.Fatal(err)
	}
	engine := world.NewEngine()
	defer engine.Close()
	c := &realRuns{traces: make(map[string]runs.Trace)}
	add := func(r *run.Run) string {
		events, err := library.Play(engine, r, 0)
		if err != nil {
			t.Fatal(err)
		}
		weight := 0
		for i := range events {
			weight += runs.Weight(&events[i])
		}
		c.traces[r.Link()] = runs.Trace{Events: events, Bytes: weight}
		return r.Link()
	}
	c.violated = add(&run.Run{Scenario: "clock-jump"})
	c.safe = add(&run.Run{Scenario: "clock-jump", Params: []run.Param{{Name: "clients.B.start", Value: "9s"}}})
	return c
}

// wantOutcome returns the outcome that a client should receive for a run.
func (c *realRuns) wantOutcome(t *testing.T, link, lang string) wire.Outcome {
	return wireOutcome(verdict.Judge(phrases(t)[lang], causality.Pointers(c.traces[link].Events)))
}

// serve starts a server that has the runs' traces.
func (c *realRuns) serve(t *testing.T, limits Limits) *testServer {
	s := newTestServer(t, limits)
	s.traces.played = make(map[string]runs.Trace)
	maps.Copy(s.traces.played, c.traces)
	return s
}

func TestTheVerdictFollowsTheLastBatch(t *testing.T) {
	c := playRealRuns(t)
	n, initial := len(c.traces[c.violated].Events), 0
	for c.traces[c.violated].Events[initial].T <= 1 {
		initial++
	}
	for _, tt := range []struct {
		name     string
		ask      wire.Ask
		lang     string // the language of the verdict; empty for no verdict
		from, to int    // the range of events expected
	}{
		{"in English", wire.Ask{Until: 1e12, Lang: "en"}, "en", 0, n},
		{"in Malay", wire.Ask{Until: 1e12, Lang: "ms"}, "ms", 0, n},
		{"in Chinese", wire.Ask{Until: 1e12, Lang: "zh"}, "zh", 0, n},
		{"in an unsupported language", wire.Ask{Until: 1e12, Lang: "tlh"}, "en", 0, n},
		{"without events, when the client has them all", wire.Ask{From: n, Lang: "zh"}, "zh", n, n},
		{"after the events that the base lacks", wire.Ask{Until: 1e12, Lang: "en", Base: c.safe, Have: 1}, "en", 1, n},
		{"not without a language", wire.Ask{Until: 1e12}, "", 0, n},
		{"not before the end of the run", wire.Ask{Until: 1, Lang: "en"}, "", 0, initial},
	} {
		t.Run(tt.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				limits := DefaultLimits()
				limits.BatchBytes = 1 // one event per batch
				p := c.serve(t, limits).connect()
				p.requestRun(wire.Ask{ID: 6, Run: c.safe, From: len(c.traces[c.safe].Events)}) // the base
				p.readBatch()
				tt.ask.ID, tt.ask.Run = 7, c.violated
				p.requestRun(tt.ask)
				for next, first := tt.from, true; first || next < tt.to; first = false {
					b, problem := p.readBatch()
					if problem != nil {
						t.Fatal(problem.Text)
					}
					if len(b.Events) > 0 && b.Events[0].Seq != next {
						t.Fatalf("got event %d, want %d", b.Events[0].Seq, next)
					}
					next += len(b.Events)
				}
				if tt.lang != "" {
					want := &wire.Verdict{ID: 7, Outcome: c.wantOutcome(t, c.violated, tt.lang)}
					if got := p.read(); !reflect.DeepEqual(got, want) || want.Verdict != trace.VerdictBroken {
						t.Errorf("after the events came %+v, want %+v", got, want)
					}
				}
				p.requestRun(wire.Ask{ID: 8, Run: linkOf("light", 1)})
				if b, _ := p.readBatch(); b == nil || b.ID != 8 {
					t.Errorf("got %+v, want the reply to request 8", b)
				}
			})
		})
	}
}

// A run's verdict is computed once per language.
func TestVerdictsAreCached(t *testing.T) {
	c := playRealRuns(t)
	synctest.Test(t, func(t *testing.T) {
		s := c.serve(t, DefaultLimits())
		for range 3 {
			p := s.connect()
			for _, lang := range []string{"en", "zh", "tlh"} {
				p.requestRun(wire.Ask{ID: 1, Run: c.safe, From: len(c.traces[c.safe].Events), Lang: lang})
				p.readBatch()
				if v, ok := p.read().(*wire.Verdict); !ok || v.Verdict != trace.VerdictOK {
					t.Fatalf("got %+v", v)
				}
			}
		}
		if n := s.hub.analyzer.Load().verdicts.Len(); n != 2 {
			t.Errorf("%d verdicts are cached, want 2", n)
		}
	})
}

func TestComparisons(t *testing.T) {
	c := playRealRuns(t)
	for _, tt := range []struct {
		name string
		q    wire.Compare
		lang string
	}{
		{"two unnamed runs", wire.Compare{A: c.violated, B: c.safe, Lang: "en"}, "en"},
		{"two branches by name", wire.Compare{A: c.safe, B: c.violated, NameA: "B 晚来", NameB: "原样", Lang: "zh"}, "zh"},
		{"a run with itself", wire.Compare{A: c.safe, B: c.safe, Lang: "ms"}, "ms"},
		{"without a language", wire.Compare{A: c.violated, B: c.safe}, "en"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := c.serve(t, DefaultLimits()).connect()
				tt.q.ID = 5
				p.compare(tt.q)
				got, ok := p.read().(*wire.Comparison)
				diff := verdict.Compare(phrases(t)[tt.lang], causality.Pointers(c.traces[tt.q.A].Events), causality.Pointers(c.traces[tt.q.B].Events), tt.q.NameA, tt.q.NameB)
				want := wire.Comparison{
					ID: 5, Same: diff.Same, FirstA: diff.FirstA, FirstB: diff.FirstB, At: diff.At, Changed: diff.Changed,
					A: c.wantOutcome(t, tt.q.A, tt.lang), B: c.wantOutcome(t, tt.q.B, tt.lang),
				}
				if !ok || *got != want || want.Changed == "" {
					t.Errorf("got  %+v\nwant %+v", got, want)
				}
			})
		})
	}
}

func TestComparisonErrors(t *testing.T) {
	c := playRealRuns(t)
	for _, tt := range []struct {
		name string
		a, b string
		want wire.Reason
	}{
		{"damaged link", "%%%", c.safe, wire.ReasonLink},
		{"unknown scenario", c.safe, linkOf("unknown", 1), wire.ReasonScenario},
		{"internal error", linkOf("fault", 1), c.safe, wire.ReasonFault},
		{"over the memory budget", c.safe, linkOf("heavy", 20), wire.ReasonBusy},
	} {
		t.Run(tt.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				limits := DefaultLimits()
				limits.AnswerBytes = 1 << 20
				s := c.serve(t, limits)
				p := s.connect()
				p.compare(wire.Compare{ID: 6, A: tt.a, B: tt.b, Lang: "en"})
				if _, problem := p.readBatch(); problem == nil || problem.ID != 6 || problem.Reason != tt.want {
					t.Fatalf("got %+v, want a problem with reason %q", problem, tt.want)
				}
				p.compare(wire.Compare{ID: 7, A: c.safe, B: c.violated, Lang: "en"})
				if x, ok := p.read().(*wire.Comparison); !ok || x.ID != 7 {
					t.Errorf("after a problem came %+v", x)
				}
			})
		})
	}
}

// A request that waits for analysis reserves no memory. A newer request of either kind cancels
// it without leaking a slot.
func TestCancelWhileInTheAnalysisQueue(t *testing.T) {
	c := playRealRuns(t)
	synctest.Test(t, func(t *testing.T) {
		limits := DefaultLimits()
		limits.LightBytes, limits.Judges = 0, 1
		s := c.serve(t, limits)
		occupy := func(q *fairqueue.Queue) (done func()) {
			t.Helper()
			done, err := q.Take(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			return done
		}
		releaseAnalysis, releaseCompare := occupy(s.hub.analyzer.Load().queue), occupy(s.hub.compareQueue)
		wantNoMemoryReserved := func() {
			t.Helper()
			if left := s.hub.memory.available; left != limits.AnswerBytes {
				t.Errorf("%d of %d bytes available", left, limits.AnswerBytes)
			}
		}
		p := s.connect()
		p.compare(wire.Compare{ID: 1, A: c.violated, B: c.safe, Lang: "en"})
		synctest.Wait()
		wantNoMemoryReserved()
		p.requestRun(wire.Ask{ID: 2, Run: c.safe, From: len(c.traces[c.safe].Events), Lang: "en"})
		if b, _ := p.readBatch(); b == nil || b.ID != 2 {
			t.Fatalf("got %+v, want the reply to request 2", b)
		}
		synctest.Wait() // the verdict is queued
		wantNoMemoryReserved()
		p.compare(wire.Compare{ID: 3, A: c.safe, B: c.violated, Lang: "en"})
		synctest.Wait()
		wantNoMemoryReserved()
		releaseCompare()
		releaseAnalysis()
		if x, ok := p.read().(*wire.Comparison); !ok || x.ID != 3 {
			t.Errorf("got %+v, want the reply to request 3", x)
		}
		synctest.Wait()
		wantNoMemoryReserved()
		occupy(s.hub.analyzer.Load().queue)() // blocks if a slot has leaked
		occupy(s.hub.compareQueue)()
	})
}

// A repeated comparison, as after a reconnection, fetches no traces. The cache key includes
// the order of the runs, their names and the language.
func TestComparisonsAreCached(t *testing.T) {
	c := playRealRuns(t)
	synctest.Test(t, func(t *testing.T) {
		s := c.serve(t, DefaultLimits())
		q := wire.Compare{A: c.violated, B: c.safe, NameA: "main", NameB: "late", Lang: "en"}
		compareWith := func(change func(*wire.Compare)) wire.Comparison {
			t.Helper()
			next := q
			next.ID++
			change(&next)
			q.ID = next.ID
			p := s.connect()
			p.compare(next)
			x, ok := p.read().(*wire.Comparison)
			if !ok || x.ID != next.ID {
				t.Fatalf("got %+v", x)
			}
			return *x
		}
		unchanged := func(*wire.Compare) {}
		first := compareWith(unchanged)
		fetched := len(s.traces.requested)
		for range 3 {
			again := compareWith(unchanged)
			if again.ID = first.ID; again != first {
				t.Errorf("got %+v, want %+v", again, first)
			}
		}
		if n := len(s.traces.requested) - fetched; n != 0 {
			t.Errorf("cached comparisons fetched %d traces", n)
		}
		if got := compareWith(func(q *wire.Compare) { q.NameB = "other" }); got.Changed == first.Changed {
			t.Errorf("with another name: got %q", got.Changed)
		}
		if got := compareWith(func(q *wire.Compare) { q.Lang = "zh" }); got.Changed == first.Changed {
			t.Errorf("in Chinese: got %q", got.Changed)
		}
		if got := compareWith(func(q *wire.Compare) { q.A, q.B = q.B, q.A }); got.A != first.B || got.B != first.A {
			t.Errorf("with the runs swapped: got %+v", got)
		}
		an := s.hub.analyzer.Load()
		if an.comparisons.Len() != 4 || an.verdicts.Len() != 4 {
			t.Errorf("%d comparisons and %d verdicts are cached, want 4 and 4", an.comparisons.Len(), an.verdicts.Len())
		}
	})
}

func TestComparisonsReuseCachedVerdicts(t *testing.T) {
	c, an := playRealRuns(t), newAnalyzer(phrases(t), DefaultLimits())
	for link, tr := range c.traces {
		an.verdicts.Add(verdictKey{sha256.Sum256([]byte(link)), "en"}, judgment{Outcome: trace.VerdictOK, Headline: link, Seq: len(tr.Events)})
	}
	x := an.compare(wire.Compare{A: c.violated, B: c.safe, Lang: "en"}, c.traces[c.violated], c.traces[c.safe])
	if x.A.Headline != c.violated || x.B.Headline != c.safe {
		t.Errorf("got %+v, want the cached verdicts", x)
	}
}

func TestAnalysisPanicReleasesTheSlot(t *testing.T) {
	an := newAnalyzer(phrases(t), Limits{Judges: 1, Outcomes: 1, Comparisons: 1})
	if err := an.withSlot(t.Context(), func() { panic("index out of range") }); !errors.Is(err, errVerdict) {
		t.Errorf("got %v", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := an.withSlot(ctx, func() { t.Error("the function ran with a canceled context") }); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
	next := false
	if err := an.withSlot(t.Context(), func() { next = true }); err != nil || !next {
		t.Errorf("the next request got %v", err)
	}
}

// However many requests one address has queued, another address waits only for the one in
// progress.
func TestAnalysisQueueIsFairAcrossAddresses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		an := newAnalyzer(phrases(t), Limits{Judges: 1, Outcomes: 1, Comparisons: 1})
		var done []string
		unblock := make(chan struct{})
		enqueue := func(client string) {
			go an.withSlot(fairqueue.WithClient(t.Context(), client), func() { <-unblock; done = append(done, client) })
			synctest.Wait()
		}
		for range 50 {
			enqueue("class")
		}
		enqueue("home")
		close(unblock)
		synctest.Wait()
		if at := slices.Index(done, "home"); len(done) != 51 || at != 1 {
			t.Errorf("home was served after %d of %d requests, want 1", at, len(done))
		}
	})
}

// A run waits for at most one simulation of a comparison, even from the same address.
func TestComparisonsDoNotStarveRuns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		limits := DefaultLimits()
		limits.Judges = 1
		s := newTestServer(t, limits)
		s.traces.queue = fairqueue.New(1)
		blocked, target := linkOf("light", 1), linkOf("light", 2)
		release := s.traces.block(blocked)
		s.connect().requestRun(wire.Ask{ID: 1, Run: blocked})
		synctest.Wait()
		for i := range uint64(20) {
			s.connect().compare(wire.Compare{ID: 2, A: linkOf("heavy", i), B: linkOf("heavy", 100+i), Lang: "en"})
			synctest.Wait()
		}
		p := s.connect()
		p.requestRun(wire.Ask{ID: 3, Run: target})
		synctest.Wait()
		release()
		if b, _ := p.readBatch(); b == nil || b.ID != 3 {
			t.Errorf("got %+v, want the reply to request 3", b)
		}
		synctest.Wait()
		if at := slices.Index(s.traces.started, target); at > 2 {
			t.Errorf("the run is played after %d others, want 2 at most", at)
		}
	})
}

// BenchmarkCompare measures the most expensive request: two runs of the maximum length that
// differ only at the end.
func BenchmarkCompare(b *testing.B) {
	c := playRealRuns(b)
	all, err := lessons.Catalogs(lessons.FS)
	if err != nil {
		b.Fatal(err)
	}
	an := newAnalyzer(all, DefaultLimits())
	x := maxLengthTrace(c.traces[c.violated].Events, 0)
	y := maxLengthTrace(c.traces[c.violated].Events, 1)
	b.ReportAllocs()
	for b.Loop() {
		an.verdicts.Purge()
		an.comparisons.Purge()
		an.compare(wire.Compare{A: "x", B: "y", Lang: "en"}, x, y)
	}
}

// maxLengthTrace repeats a run's events until there are 20,000, and delays the last two.
func maxLengthTrace(events []trace.Event, delay trace.Time) runs.Trace {
	const limit = 20_000
	last := len(events) - 1
	all := append([]trace.Event(nil), events[:1]...)
	for len(all) < limit-1 {
		for i := 1; i < last && len(all) < limit-1; i++ {
			e := events[i]
			e.Seq, e.T = len(all), e.T+events[last].T*trace.Time(len(all)/last)
			all = append(all, e)
		}
	}
	all[len(all)-1].T += delay
	end := events[last]
	end.Seq, end.T = len(all), all[len(all)-1].T
	return runs.Trace{Events: append(all, end)}
}

func TestOnlyARequestThatAsksGetsTheAnswer(t *testing.T) {
	c := playRealRuns(t)
	synctest.Test(t, func(t *testing.T) {
		p := c.serve(t, DefaultLimits()).connect()
		for i, want := range []string{"", "客户被扣款两次。", ""} {
			p.requestRun(wire.Ask{ID: uint64(i + 1), Run: c.violated, Until: 1 << 60, Lang: "zh", Explain: want != ""})
			var v *wire.Verdict
			for v == nil {
				v, _ = p.read().(*wire.Verdict)
			}
			x := v.Explanation
			if x.Headline != want || want != "" && !(x.Class == "damaged" && x.Rests && causality.IsDamage(&c.traces[c.violated].Events[x.Seq])) {
				t.Errorf("request %d gets %+v", i+1, x)
			}
		}
	})
}
