package still_test

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/sim/run"
	"lockstep/web/picture/animation"
	"lockstep/web/picture/draw"
	"lockstep/web/picture/still"
	"lockstep/web/playback/keyevents"
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/player"
	"lockstep/web/playback/walltime"
	"lockstep/web/text/phrase"
)

// For every set of crashed nodes, each move plays one step, whose result was not drawn before.
func TestOneMovePlaysOneOfRedlocksSteps(t *testing.T) {
	simulate := simulator(t)
	for crashed := range 1 << 5 {
		r := run.Run{Scenario: "redlock"}
		for j := range 5 {
			if crashed>>j&1 == 1 {
				r.Actions = append(r.Actions, run.Action{Verb: run.Crash, Target: fmt.Sprint("n", j+1)})
			}
		}
		results := []string{">10 ms<", fmt.Sprintf(">%d of 5, needs 3<", 5-len(r.Actions)), ">60 − 10 = 50 ms<", ">9848 ms<", ">holds the lock<"}
		releases := 0
		if crashed == 0 {
			results[2], results[3] = ">21 − 10 = 11 ms<", ">9887 ms<"
		} else if len(r.Actions) > 2 {
			results[3], results[4], releases = ">no<", ">releases on all<", 5
		}
		p := player.New(0, 0)
		p.Add(simulate(&r), true)
		p.SetTelling(pacing.BySteps)
		p.SetReducedMotion(crashed%2 == 1)
		picture := func(lang string) *draw.Picture {
			playback := animation.Playback{Moment: p.Moment(), MaxHeight: shortest}
			return still.Draw(p.State(), p.Time(), still.Options{Detail: still.DetailSteps, Words: words(t, lang), Playback: playback})
		}
		count := func(text string) int { return strings.Count(string(picture("en").SVG()), text) }
		for i, result := range results {
			where, before := fmt.Sprintf("crashed %05b, step %d", crashed, i+1), count(result)
			for p.NextBeat(); p.Playing(); p.Tick(100 * walltime.Millisecond) {
			}
			if caption := p.Caption(keyevents.Voice{Words: words(t, "en")}); !strings.HasPrefix(caption, fmt.Sprint("Step ", i+1)) || before != 0 || count(result) != 1 {
				t.Errorf("%s: the caption is %q, and %s appears %d times before and %d after", where, caption, result, before, count(result))
			}
			for _, lang := range phrase.Languages {
				checkLabels(t, where+", "+lang, picture(lang))
				if strings.Contains(string(picture(lang).SVG()), "…") {
					t.Errorf("%s, %s: a label is truncated", where, lang)
				}
			}
		}
		if got := count(`class="tie current`) + count(`class="tie unanswered`) + count(`class="tie aside`); releases > 0 && got != releases || count(">DEL if mine") != min(releases, 1) || count(">DEL<") > 0 {
			t.Errorf("crashed %05b: %d releases, want %d that show their token check", crashed, got, releases)
		}
		if releases > 0 && count(">9848 ms<") > 0 {
			t.Errorf("crashed %05b: the failed attempt has a validity", crashed)
		}
		for want := 4; want >= 0; want-- {
			p.PreviousBeat()
			if got, ok := p.Moment().Step(); !ok || got != want {
				t.Errorf("crashed %05b: went back to step %d, want %d", crashed, got, want)
			}
		}
	}
}
