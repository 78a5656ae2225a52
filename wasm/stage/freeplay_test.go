package stage

import (
	"strings"
	"testing"

	"lockstep/wasm/viewer"
	"lockstep/web/wall"
)

// playFor answers requests and draws frames for a while.
func (r *harness) playFor(d wall.Span) {
	for range d / frameTime {
		r.answer()
		r.frame()
	}
}

func openRedlockShop(t *testing.T) *harness {
	r := openShop(t, 0)
	r.s.Do("setup", "redlock")
	r.watch("Step 1")
	r.watch("Step 5")
	r.playFor(4 * wall.Second)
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
			r.playFor(400 * wall.Millisecond)
			if got, want := r.fig.text[viewer.Narration], node+" "+verb; !strings.Contains(got, want) {
				t.Errorf("the caption is %q, want %q", got, want)
			}
		}
	}
}
