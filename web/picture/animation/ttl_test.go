package animation

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/server/testing/coursetest"
	"lockstep/sim/trace"
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/walltime"
)

var drainedPattern = regexp.MustCompile(`class="drained"[^>]* width="([\d.]+)"`)

// drained returns how much of a node's tank is empty, from 0 to 1.
func drained(t *testing.T, f *Frame, node string) float64 {
	t.Helper()
	m := drainedPattern.FindStringSubmatch(partOf(f, "node-"+node))
	if m == nil {
		t.Fatalf("%s has no tank", node)
	}
	height, _ := strconv.ParseFloat(m[1], 64)
	return height / f.boxes[node].h
}

func TestANodeDrainsWithItsTTLAndPrintsIt(t *testing.T) {
	const at = trace.Time(7605 * trace.Millisecond) // n1 has stored A's key of 10 s at 105 ms
	p := load(t, "redlock-steps-pause")
	p.SeekTo(at, -1)
	for name, o := range map[string]Options{"narrow": {}, "wide": {Wide: true}, "compact": {Compact: true}} {
		o.Words = coursetest.Phrases(t, "en")
		o.Technical = true
		f := drawState(p.State(), at, o)
		if got := drained(t, f, "n1"); math.Abs(got-.75) > .01 {
			t.Errorf("%s: %.2f of n1 has drained, want 0.75", name, got)
		}
		if !strings.Contains(partOf(f, "node-n1"), ">2.50<") {
			t.Errorf("%s: n1 does not print its 2.50 s", name)
		}
	}
}

func TestEqualTTLsHaveEqualLevels(t *testing.T) {
	p := load(t, "shop")
	flights := p.Moment().Script.Flights
	x := flights[slices.IndexFunc(flights, func(x *pacing.Flight) bool { return x.Purpose == trace.ToReplicate })]
	f := frameAt(p, x.End+walltime.Millisecond, Options{})
	if primary, replica := drained(t, f, "n1"), drained(t, f, "n2"); math.Abs(primary-replica) > .01 {
		t.Errorf("%.2f of the primary has drained, but %.2f of its replica", primary, replica)
	}
}

func TestOnlyAWrongClockHasADial(t *testing.T) {
	p := load(t, "clock-jump")
	for name, at := range map[string]trace.Time{"without a key": 1100, "with B's key": 2500} {
		at *= trace.Time(trace.Millisecond)
		p.SeekTo(at, -1)
		f := drawState(p.State(), at, Options{Words: coursetest.Phrases(t, "en"), Technical: true})
		if !strings.Contains(partOf(f, "node-n3"), `"dial"`) {
			t.Errorf("%s: n3 has no dial", name)
		}
		for _, mark := range []string{`"dial"`, "+10 s<"} {
			if got := strings.Count(string(f.SVG()), mark); got != 1 {
				t.Errorf("%s: %s is drawn %d times, want once", name, mark, got)
			}
		}
	}
}
