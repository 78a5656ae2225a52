package stage

import (
	"testing"

	"lockstep/internal/picture/pacing"
)

// Several of this run's beats share one time.
func TestFollowerStepsByBeats(t *testing.T) {
	for _, reducedMotion := range []bool{false, true} {
		c := newRoomPair(t)
		pages := []*harness{c.presenter, c.follower}
		for _, page := range pages {
			page.f.SetTelling(pacing.ByBeats, false)
		}
		c.presenter.f.Player().SetReducedMotion(reducedMotion)
		c.presenter.key("Home")
		c.follow(t)
		beat := -1
		for _, key := range []string{"ArrowRight", "PageDown", "ArrowRight", "ArrowRight", "ArrowRight", "ArrowLeft", "PageUp"} {
			if key == "ArrowLeft" || key == "PageUp" {
				beat--
			} else {
				beat++
			}
			c.presenter.key(key)
			c.follow(t)
			for i, page := range pages {
				for page.f.Player().Playing() {
					page.frame()
				}
				if m := page.f.Player().Moment(); m.At != m.Script.Captions[beat].Rest {
					t.Fatalf("reduced motion %t: %s leaves page %d at %d, which is not beat %d", reducedMotion, key, i, m.At, beat)
				}
				if len(page.page.moved) > 0 {
					t.Errorf("page %d reports its arrival: %+v", i, page.page.moved)
				}
			}
		}
	}
}
