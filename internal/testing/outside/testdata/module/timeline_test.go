package outside

import (
	"bytes"
	"strings"
	"testing"

	"lockstep/lessons"
	"lockstep/server/lesson"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/world"
	"lockstep/web/draw"
	"lockstep/web/player"
	"lockstep/web/scene"
)

func redlock(t *testing.T) *player.Player {
	library, err := scenario.Open(lessons.FS)
	if err != nil {
		t.Fatal(err)
	}
	engine := world.NewEngine()
	defer engine.Close()
	events, err := library.Play(engine, &run.Run{Scenario: "redlock"}, 0)
	if err != nil {
		t.Fatal(err)
	}
	p := player.New(0, 0)
	p.Add(events, true)
	return p
}

func options(p *player.Player) scene.Options {
	return scene.Options{Detail: scene.DetailKeys, Timeline: new(lesson.Scene).Timeline(p, scene.DetailKeys, nil)}
}

func frame(p *player.Player, o scene.Options) string {
	return string(scene.Draw(p.State(), p.Time(), o).SVG())
}

func TestThinLanes(t *testing.T) {
	var p draw.Picture
	p.Reset(0, draw.Options{})
	Thin(options(redlock(t)), &p)
	if !bytes.Contains(p.SVG(), []byte("time-axis")) {
		t.Errorf("no lanes in %s", p.SVG())
	}
}

func TestReusedTimelineDrawsCurrentFrames(t *testing.T) {
	p := redlock(t)
	reused, distinct := options(p), make(map[string]bool)
	for step := range p.Steps() {
		p.Step()
		want := frame(p, options(p))
		if frame(p, reused) != want {
			t.Fatalf("step %d differs from that of a fresh timeline", step)
		}
		distinct[want] = true
	}
	if len(distinct) < 20 {
		t.Errorf("only %d frames differ from each other", len(distinct))
	}
}

// Release 51bacd7 added these fields.
func TestTimelineFields(t *testing.T) {
	p := redlock(t)
	o := options(redlock(t))
	for range 8 {
		p.Step()
	}
	o.Timeline.Moment = options(p).Timeline.Moment
	if frame(p, o) != frame(p, options(p)) {
		t.Error("Moment is ignored")
	}
	o.Timeline.MaxHeight = 400
	if got := scene.Draw(p.State(), p.Time(), o).Height; got != 400 {
		t.Errorf("the height is %d, want 400", got)
	}
	o.Timeline.Lanes = true
	if !strings.Contains(frame(p, o), "time-axis") {
		t.Error("Lanes is ignored")
	}
}
