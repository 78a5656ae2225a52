package playground

import (
	"slices"
	"strings"
	"testing"

	"lockstep/sim/trace"
	"lockstep/wasm/figures"
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/walltime"
	"lockstep/web/playground/shop"
)

// playFor answers requests and draws frames for a while.
func (r *harness) playFor(d walltime.Span) {
	for range d / frameTime {
		r.answer()
		r.frame()
	}
}

func openRedlockShop(t *testing.T) *harness {
	r := openShop(t, 0)
	r.s.Do("lock", r.withSetup(shop.Redlock))
	r.playFor(5 * walltime.Second)
	r.settle()
	return r
}

func TestAPauseOutlastsAllFiveKeys(t *testing.T) {
	r := openRedlockShop(t)
	r.s.Do("tap", "client:A")
	r.watch("expires on all 5 nodes")
}

func TestTheNewestTapReplacesTheCaption(t *testing.T) {
	r := openRedlockShop(t)
	for _, verb := range []string{"crashes", "restarts"} {
		for _, node := range []string{"n1", "n2", "n3"} {
			r.s.Do("tap", "node:"+node)
			r.playFor(400 * walltime.Millisecond)
			if got, want := r.fig.text[figures.Narration], node+" "+verb; !strings.Contains(got, want) {
				t.Errorf("the caption is %q, want %q", got, want)
			}
		}
	}
}

// reloadShop loads the page again at its current address.
func (r *harness) reloadShop(reducedMotion bool) {
	r.s.Leave()
	r.connect(shop.Scenario, fragmentOf(r.page.address))
	r.f.SetTelling(pacing.ByBeats, false)
	r.f.Player().SetReducedMotion(reducedMotion)
	r.playFor(3 * frameTime)
}

func TestAnUntouchedShopWaitsWhereItsHintApplies(t *testing.T) {
	for _, reducedMotion := range []bool{false, true} {
		r := openShop(t, 0)
		r.reloadShop(reducedMotion)
		if r.f.Player().Playing() == reducedMotion {
			t.Errorf("reduced motion: %t, and playing: %[1]t", reducedMotion)
		}
		r.playFor(5 * walltime.Second)
		r.s.Do("tap", "node:n1")
		r.playFor(walltime.Second)
		r.s.playback.shown.want(wholeRun)
		r.answer()
		if r.f.Player().Playing() == reducedMotion || lastStaleWrite(r.s.playback.shown.events) == nil {
			t.Errorf("reduced motion: %t; after a late tap, playing: %t, and the actions are %+v", reducedMotion, r.f.Player().Playing(), r.currentRun().Actions)
		}
	}
}

func TestAShopsLinkWithoutAMomentPlaysFromBeforeItsFault(t *testing.T) {
	r := openShop(t, 8*walltime.Second)
	r.s.Do("tap", "node:n1")
	r.watch("without B’s lock")
	if len(r.page.history) > 0 {
		t.Errorf("a tap added the history entries %q", r.page.history)
	}
	r.connect(shop.Scenario, "r="+r.currentRun().Link())
	r.f.SetTelling(pacing.ByBeats, false)
	r.playFor(3 * frameTime)
	if st := r.drawnState(); st.Nodes[0].Down || st.Client("B").Belief == nil || !r.f.Player().Playing() {
		t.Errorf("it opens at %v, want it to play from B's acquisition", r.f.Player().Time())
	}
}

func TestASharedShopOpensOnItsAnswer(t *testing.T) {
	r := openShop(t, 8*walltime.Second)
	r.s.Do("tap", "node:n1")
	r.awaitAnswer()
	shared := r.f.Player().Time()

	r.view.DropAttr(Whole, "data-answer")
	r.reloadShop(false)
	r.playFor(walltime.Second)
	if got := r.f.Player().Time(); got != shared {
		t.Errorf("it is at %v, want it to stay at %v", got, shared)
	}
	if got := r.view.attr[Whole]["data-answer"]; got != "damaged" {
		t.Errorf("data-answer = %q, want damaged", got)
	}
}

func TestAnotherSetupKeepsTheFaultsThatApply(t *testing.T) {
	r := openShop(t, 1500*walltime.Millisecond)
	for _, target := range []string{"node:s1", "link:n1>n2", "node:n2", "node:n1", "link:B>*"} {
		r.s.Do("tap", target)
		r.playFor(100 * walltime.Millisecond)
	}
	for _, c := range []struct {
		setup shop.Setup
		down  string
	}{{shop.Redlock, "n1 n2"}, {shop.Single, "n1"}, {shop.Sentinel, "n1"}} {
		r.s.Do("lock", r.withSetup(c.setup))
		r.answer()
		r.f.Player().SeekTo(trace.Time(3*trace.Second), -1)
		st := r.f.Player().State()
		var servers, down []string
		for _, n := range st.Nodes {
			id := string(n.ID)
			servers = append(servers, id)
			if n.Down {
				down = append(down, id)
			}
			if !st.Link("B", id).Cut || st.Link("n1", id).Cut {
				t.Errorf("%s: %s should be cut off from B alone", c.setup, id)
			}
		}
		if strings.Join(down, " ") != c.down || !slices.Equal(servers, c.setup.Servers()) {
			t.Errorf("%s: %q of %q are down, want %s", c.setup, down, servers, c.down)
		}
	}
}
