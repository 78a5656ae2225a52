//go:build long

package lockpanel

import (
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"lockstep/sim/run"
	"lockstep/sim/run/runjson"
	"lockstep/sim/trace"
)

var (
	firstSeed = flag.Uint64("first", 1, "the seed of the first random setup")
	seeds     = flag.Uint64("setups", 40, "the number of random setups")
	draws     = flag.Int("draws", 60, "the number of random faults for each row")
)

type dice struct{ *rand.Rand }

func (d dice) pick(options ...string) string { return options[d.IntN(len(options))] }

// between draws a duration whose logarithm is uniform.
func (d dice) between(least, most trace.Duration) trace.Duration {
	return wholeMillis(trace.Duration(float64(least) * math.Pow(float64(most)/float64(least), d.Float64())))
}

// upTo draws both short and long durations often.
func (d dice) upTo(most trace.Duration) trace.Duration {
	if d.IntN(3) == 0 {
		return d.between(trace.Millisecond, most)
	}
	return 1 + trace.Duration(d.Int64N(int64(most)))
}

// setup favors protected locks, because only a row without damage can be a false pass.
func (d dice) setup() string {
	ttl, watchdog := d.between(trace.Second, 30*trace.Second), d.pick("on", "off")
	return fmt.Sprintf("setup=%s ttl=%v work=%v watchdog=%s fencing=%s persistence=%s wait=%s nodes=%d replicas=%s min_replicas=%s lag=%v down_after=%v lock.stop_at_validity=%s",
		d.pick("single", "redlock", "sentinel", "sentinel", "sentinel"), ttl, d.between(ttl/20, either(watchdog == "on", 3*ttl, ttl)), watchdog,
		d.pick("on", "off", "off", "off", "off", "off"), d.pick("none", "everysec", "always", "always", "always"), d.pick("on", "off"), 2+d.IntN(5),
		d.pick("1", "2", "3"), d.pick("0", "1"), d.between(trace.Millisecond, 500*trace.Millisecond), d.between(trace.Second/2, 15*trace.Second),
		d.pick("true", "false", "false", "false"))
}

// run draws start times and one fault of a kind. It knows nothing of the recipes.
func (d dice) run(once *Setup, fault Fault, longestDelay trace.Duration) *run.Run {
	s, c := once.clone(), once.first()
	scale := c.Job.Takes + s.config.Replication.DownAfter + 3*trace.Second
	start, begin := trace.Time(d.upTo(scale)), trace.Time(d.upTo(scale))
	if d.IntN(2) == 0 || fault == Pause || fault == Slow {
		begin = start.Add(d.upTo(c.Job.Takes))
	}
	lasts, ends, busy := d.upTo(scale), d.IntN(4) > 0, c.Job.Takes
	if d.IntN(3) == 0 && (fault == Crash || fault == Split) { // a busy service has a client at the end of any fault
		start = max(0, begin.Add(lasts+d.upTo(2*trace.Second)-d.upTo(trace.Second)))
	}
	switch fault {
	case Pause, Slow:
		lasts = longestDelay + 1 - d.upTo(longestDelay)
		busy = max(busy, begin.Sub(start)+lasts)
		s.Run.Actions = []run.Action{{At: begin, Verb: either(fault == Pause, run.Pause, run.Stall), Of: run.OfClient, Target: "A", For: lasts}}
		if a := &s.Run.Actions[0]; fault == Slow { // only the work can be slow, and it begins with the critical section
			a.At, a.When, a.After = 0, &run.Trigger{Kind: trace.Enter, Who: "A", Nth: 1}, begin.Sub(start)
		}
	case Crash:
		target := d.pick("n1", d.pick(s.servers()...))
		of := either(slices.Contains(s.servers(trace.RoleSentinel), target), run.OfSentinel, run.OfNode)
		s.Run.Actions = []run.Action{{At: begin, Verb: run.Crash, Of: of, Target: target, Restart: either(ends, lasts, 0)}}
	case Split:
		machines := append(s.servers(), "A", "B")
		d.Shuffle(len(machines), func(i, j int) { machines[i], machines[j] = machines[j], machines[i] })
		n := 1 + d.IntN(len(machines)-1)
		s.Run.Actions = []run.Action{{At: begin, Verb: run.Partition, Cut: [][]string{machines[:n], machines[n:]}}}
		if ends {
			s.Run.Actions = append(s.Run.Actions, run.Action{At: begin.Add(lasts), Verb: run.Heal, Heal: run.HealAll})
		}
	}
	s.setStart("A", start)
	s.setStart("B", start.Add(busy-d.upTo(busy)))
	s.Run.Seed = d.Uint64N(1000)
	return &s.Run
}

// findDamage returns a random run that damages the data, or nil.
func (f *fixture) findDamage(d dice, s *Setup, fault Fault, longestDelay trace.Duration, draws int) *run.Run {
	once, err := s.ordersOnce()
	if err != nil {
		f.Fatal(err)
	}
	for range draws {
		if r := d.run(once, fault, longestDelay); f.verdict(r) == trace.VerdictBroken {
			return r
		}
	}
	return nil
}

func TestNoRandomFaultContradictsARow(t *testing.T) {
	f, claims := newFixture(t), make(map[State]int)
	for seed := *firstSeed; seed < *firstSeed+*seeds; seed++ {
		d := dice{rand.New(rand.NewPCG(seed, 0))}
		typed := d.setup()
		s := f.setup(typed)
		for _, row := range newDuel(s, &budget{player: f.play}).rows() {
			if row.Fault == NoFault || row.State == Breaks && !row.isDelay() {
				continue
			}
			longest := row.Length - either(row.Fault == Slow, s.first().Job.WriteAt, 0)
			if claims[row.State]++; row.State == Breaks {
				f.checkThreshold(typed, &row)
				longest = longest*95/100 - 20*trace.Millisecond
			}
			if row.State == Unchecked {
				t.Logf("%s: the %s row is not checked: %s", typed, row.Fault, row.Reason)
			}
			if row.State == Unchecked || row.isDelay() && longest < trace.Millisecond {
				continue
			}
			// A delay has far fewer choices than a crash or a split.
			if r := f.findDamage(d, s, row.Fault, longest, either(row.isDelay(), *draws/10, *draws)); r != nil {
				t.Errorf("seed %d, %s: the %s row says %s %v, but this does damage: seed %d %v %s",
					seed, typed, row.Fault, row.State, row.Length, r.Seed, r.Params[len(r.Params)-2:], describeActions(r))
			}
		}
	}
	if t.Logf("%d runs against the rows %v", f.played, claims); claims[Survived] == 0 || claims[Blocked] == 0 {
		t.Error("no lock survived, so nothing was tested")
	}
}

func describeActions(r *run.Run) (text []byte) {
	for i := range r.Actions {
		text = runjson.Append(text, r.Actions[i])
	}
	return text
}

func TestRandomFaultsFindKnownFailures(t *testing.T) {
	f := newFixture(t)
	for fault, typed := range map[Fault]string{Pause: "watchdog=on", Slow: "setup=redlock", Crash: "setup=single", Split: "ttl=20 work=15 fsync=on wait=on"} {
		if f.findDamage(dice{rand.New(rand.NewPCG(1, 0))}, f.setup(typed), fault, 10*trace.Second, 3000) == nil {
			t.Errorf("%s: no random %s did damage", typed, fault)
		}
	}
}
