package scene_test

import (
	"strings"
	"testing"

	"lockstep/internal/coursetest"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	simulated "lockstep/sim/world"
	"lockstep/web/phrase"
	"lockstep/web/scene"
)

func TestChannelShowsUnreceivedMessages(t *testing.T) {
	library := coursetest.Library(t)
	engine := simulated.NewEngine()
	defer engine.Close()
	events, err := library.Play(engine, &run.Run{Scenario: "missed-messages"}, 0)
	if err != nil {
		t.Fatal(err)
	}
	for at, want := range map[trace.Time]string{
		104 * ms: "Channel orders, the last message reached 1 subscriber. ",
		167 * ms: "Channel orders, the last message reached 0 subscribers, never received: 4, 5, 6. ",
		300 * ms: "Channel orders, the last message reached 1 subscriber, never received: 4, 5, 6. ",
	} {
		for _, lang := range phrase.Languages {
			for layout := range scene.Layout(3) {
				p := scene.Draw(trace.Fold(events, at), at, scene.Options{Layout: layout, Words: words(t, lang)})
				simpleLabels(t, lang, p)
				if got := string(description.Find(p.SVG())); lang == "en" && !strings.Contains(got, want) {
					t.Errorf("at %v, want %q in %s", trace.Duration(at), want, got)
				}
			}
		}
	}
}
