package livepage

import "testing"

func TestFrameSaysThatARecordingIsOutdated(t *testing.T) {
	for _, outdated := range []bool{false, true} {
		p := newTestPage(t, "http://room.test")
		if outdated {
			p.source.Feed.MarkOutdated()
		}
		if got := p.viewerFrame().Outdated; got != outdated {
			t.Errorf("Outdated = %v, want %v", got, outdated)
		}
	}
}
