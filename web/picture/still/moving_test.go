package still_test

import (
	"fmt"
	"slices"
	"testing"

	"lockstep/sim/run"
	"lockstep/web/picture/animation"
	"lockstep/web/picture/draw"
	"lockstep/web/picture/still"
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/player"
	"lockstep/web/playback/walltime"
)

// coveredWords lists the texts of which a pill or a sign hides a quarter.
func coveredWords(t *testing.T, p *draw.Picture) (covered []string) {
	marks := marksOf(t, p)
	for i, text := range marks {
		if text.kind != textMark || text.faint {
			continue
		}
		for _, m := range marks[i+1:] {
			w := min(text.x+text.w, m.x+m.w) - max(text.x, m.x)
			h := min(text.y+text.h, m.y+m.h) - max(text.y, m.y)
			opaque := (m.kind == groundMark || m.kind == signMark) && !m.faint
			if opaque && w > 0 && w*h >= text.w*text.h/4 {
				covered = append(covered, fmt.Sprintf("%v covers %v", m, text))
			}
		}
	}
	return covered
}

func TestNoWordIsCoveredWhileThePictureMoves(t *testing.T) {
	checkMovingWords(t, "failover")
}

// checkMovingWords plays scenarios on a laptop and on a phone, and looks at the frames in which a message flies.
func checkMovingWords(t *testing.T, scenarios ...string) {
	simulate := simulator(t)
	screens := map[string]still.Options{
		"laptop": {Layout: still.Stage, Playback: animation.Playback{MaxHeight: 430}},
		"phone":  {Layout: still.Narrow, Playback: animation.Playback{MaxHeight: 310, Compact: true}},
	}
	for _, scenario := range scenarios {
		p := player.New(0, 0)
		p.Add(simulate(&run.Run{Scenario: scenario}), true)
		p.SetSpeed(2 * player.Normal)
		reported := make(map[string]bool)
		for p.Play(); p.Playing(); p.Tick(100 * walltime.Millisecond) {
			m := p.Moment()
			moves := func(x *pacing.Flight) bool { return x.Start < m.At && m.At < x.End+pacing.FlightTime }
			if !slices.ContainsFunc(m.Script.Flights, moves) {
				continue
			}

			for screen, o := range screens {
				o.Detail = still.DetailKeys
				o.Words = words(t, "en")
				o.Playback.Moment = p.Moment()
				o.Playback.Taps = true
				for _, fault := range coveredWords(t, still.Draw(p.State(), p.Time(), o)) {
					if !reported[screen+fault] {
						t.Errorf("%s, %s, at %d ms: %s", scenario, screen, p.Position().Milliseconds(), fault)
					}
					reported[screen+fault] = true
				}
			}
		}
	}
}
