package animation

import (
	"math"
	"testing"
)

func TestScissorsAreOnACornerOfTheirClientAndClearOfOtherSigns(t *testing.T) {
	const targetReach = 23 // half of a finger's target
	for _, scenario := range []string{"redlock-steps", "shop", "split-vote", "first-lock"} {
		p := load(t, scenario)
		for size, o := range map[string]Options{"narrow": {}, "wide": {Wide: true}, "compact": {Compact: true, MaxHeight: 260}} {
			o.Taps = true
			f := frameAt(p, 0, o)
			if got := len(f.scissors()); got != len(f.state.Clients) {
				t.Errorf("%s, %s: %d scissors, want one for each client", scenario, size, got)
			}

			for _, scissors := range f.scissors() {
				at, b := scissors.signPlace(), f.boxes[scissors.Thing.Name]
				fromCorner := point{b.w/2 - math.Abs(at.x-b.midX()), b.h/2 - math.Abs(at.y-b.midY())}
				if fromCorner.length() > signRadius {
					t.Errorf("%s, %s: the scissors at %v are on no corner of %v", scenario, size, at, b)
				}
				for _, other := range f.Targets() {
					sign := centered(other.signPlace(), 2*signRadius, 2*signRadius)
					if other != scissors && sign.overlaps(centered(at, 2*targetReach, 2*targetReach)) {
						t.Errorf("%s, %s: the target of %s covers the sign of %s", scenario, size, scissors.Thing, other.Thing)
					}
				}
			}
		}
	}
}
