package livepage

import (
	"html/template"
	"net/http"
	"strings"
	"testing"

	"lockstep/lessons"
	"lockstep/server/course/demolist"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/text/phrase"
)

func closingWith(bodies ...template.HTML) *Closing {
	c := &Closing{Slides: make(map[string][]ClosingSlide)}
	for _, lang := range phrase.Languages {
		for _, body := range bodies {
			c.Slides[lang] = append(c.Slides[lang], ClosingSlide{Heading: "Two replicas", Body: body})
		}
	}
	return c
}

// newWaitPage returns a demo with WAIT, whose closing figure stops after A's WAIT and after the second sale.
func newWaitPage(t *testing.T) *testPage {
	library, err := scenario.Open(lessons.FS)
	must(t, err)
	engine := world.NewEngine()
	defer engine.Close()
	events, err := library.Play(engine, &run.Run{Scenario: "failover-wait"}, 0)
	must(t, err)

	closing := closingWith("WAIT succeeds.", "Sold twice.")
	stops := FigureStops(events, []trace.Time{trace.Time(15 * trace.Millisecond), trace.Time(8 * trace.Second)})
	for _, slides := range closing.Slides {
		slides[0].Stop, slides[1].Stop = stops[0], stops[1]
	}

	p, source := newTestPage(t, "http://room.test"), realSource(Failover)
	source.Change = demolist.Wait
	p.closings = map[demolist.Change]*Closing{demolist.Wait: closing}
	p.use(source)
	return p
}

func TestAClosingFigureStopsAtEachCaption(t *testing.T) {
	p := newWaitPage(t)
	for _, c := range []struct {
		slide     int
		caption   string
		onward    string
		grantsToB bool
	}{
		{1, "WAIT succeeds.", "The next step", false},
		{2, "Sold twice.", "Sentinel failover with fencing tokens", true},
		{1, "WAIT succeeds.", "The next step", false},
	} {
		p.expect(http.StatusOK, p.token, "POST command", slideButton(c.slide, "").Command)
		p.expect(http.StatusOK, p.token, "POST seek?to=live", "") // as when the presenter skips the animation

		parts := p.viewerFrame().Parts
		if !strings.Contains(parts["conclusion"], c.caption) {
			t.Errorf("stop %d: the caption is %q, want %q", c.slide, parts["conclusion"], c.caption)
		}
		if !strings.Contains(parts["guide"], c.onward) {
			t.Errorf("stop %d: the buttons are %s, want %q", c.slide, parts["guide"], c.onward)
		}
		if got := strings.Contains(parts["log"], "B→n3"); got != c.grantsToB {
			t.Errorf("stop %d: the log has B's request: %t, want %t", c.slide, got, c.grantsToB)
		}
		if strings.Contains(parts["log"], "n1→") {
			t.Errorf("stop %d: the log shows replication as a command: %s", c.slide, parts["log"])
		}
	}
}

func TestOnlyAClosingFigureIsLabelledAsASimulation(t *testing.T) {
	p := newWaitPage(t)
	for slide, want := range map[int]bool{0: false, 1: true} {
		p.expect(http.StatusOK, p.token, "POST command", slideButton(slide, "").Command)
		frame := p.expect(http.StatusOK, p.code, "GET frame", "")
		if got := strings.Contains(frame, `"status":"Simulation"`); got != want {
			t.Errorf("slide %d is labelled as a simulation: %t, want %t", slide, got, want)
		}
	}
}

func TestAnUnknownClosingSlideIsRefused(t *testing.T) {
	p := newWaitPage(t)
	for _, slide := range []int{-1, 3} {
		p.expect(http.StatusBadRequest, p.token, "POST command", slideButton(slide, "").Command)
	}
}
