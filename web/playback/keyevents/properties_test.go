package keyevents_test

import (
	"bytes"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/server/testing/coursetest"
	"lockstep/sim/causality"
	"lockstep/sim/run"
	"lockstep/sim/testing/sweep"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/picture/animation"
	"lockstep/web/picture/draw"
	"lockstep/web/playback/keyevents"
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/player"
	"lockstep/web/playback/walltime"
	"lockstep/web/text/phrase"
)

const frame = 50 * walltime.Millisecond

func TestPropertiesOfScenarios(t *testing.T) {
	for _, name := range coursetest.Library(t).Names() {
		t.Run(name, func(t *testing.T) { checkProperties(t, play(t, run.Run{Scenario: name})) })
	}
}

func TestPropertiesUnderRandomFaults(t *testing.T) {
	engine := world.NewEngine()
	defer engine.Close()
	for seed := range uint64(100) {
		events, err := sweep.Random(seed).Play(engine)
		if err != nil {
			t.Fatal(err)
		}
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) { checkProperties(t, events) })
	}
}

func checkProperties(t *testing.T, events []trace.Event) {
	all := causality.Pointers(events)
	told := keyevents.Of(nil, all)
	checkNoForesight(t, all, told)
	checkDamage(t, all, told)
	checkReadingTime(t, load(events))
	if pacing.Animated(all[0]) {
		checkSteps(t, load(events))
	}
}

// checkNoForesight cuts the run before and after the instant of each beat.
func checkNoForesight(t *testing.T, events []*trace.Event, told []keyevents.Beat) {
	for _, b := range told {
		for _, last := range []trace.Time{events[b.Event].T - 1, events[b.Event].T} {
			n := slices.IndexFunc(events, func(e *trace.Event) bool { return e.T > last })
			if n < 0 {
				continue
			}
			want := slices.DeleteFunc(slices.Clone(told), func(b keyevents.Beat) bool { return b.Event >= n })
			if got := keyevents.Of(nil, events[:n]); len(got)+len(want) > 0 && !reflect.DeepEqual(got, want) {
				t.Fatalf("the beats up to event %d depend on later events", n)
			}
		}
	}
}

func checkDamage(t *testing.T, events []*trace.Event, told []keyevents.Beat) {
	harms := append([]string{trace.RuleLostUpdate, trace.RuleOversold, trace.RuleDoubleSale, trace.RuleDoubleCharge, trace.RuleDuplicateRun}, trace.TrafficRules...)
	for _, e := range events {
		if !slices.Contains(harms, e.Rule) {
			continue
		}
		if !slices.ContainsFunc(told, func(b keyevents.Beat) bool { return b.Kind == keyevents.Damage && events[b.Event].T == e.T }) {
			t.Errorf("%s in event %d has no beat", e.Rule, e.Seq)
		}
		if events[0].HasTraffic() {
			return
		}
	}
}

// checkReadingTime plays the run, and times the words that it shows.
func checkReadingTime(t *testing.T, p *player.Player) {
	whole, result := make(map[int]walltime.Span), make(map[int]walltime.Span)
	for p.Play(); p.Playing(); p.Tick(frame) {
		c := p.Moment().Caption()
		whole[c.Event] += frame
		if !c.Result.Empty() {
			result[c.Event] += frame
		}
	}
	for _, lang := range phrase.Languages {
		v := voice(t, lang)
		for _, c := range p.Moment().Script.Captions {
			for text, shown := range map[string]walltime.Span{v.Say(c.Lead, c.Result): whole[c.Event], v.Say(c.Result): result[c.Event]} {
				if strings.Contains(text, "{") || strings.Contains(" "+text, "  ") {
					t.Errorf("incomplete caption %q", text)
				}
				if shown+frame < readingTime(text) {
					t.Errorf("%q stays for %d ms", text, shown.Milliseconds())
				}
			}
		}
	}
}

func readingTime(text string) walltime.Span {
	words := 0
	for line := range strings.Lines(text) {
		words += keyevents.CountWords(line)
	}
	return walltime.Span(max(1200, 300+300*words)) * walltime.Millisecond
}

// checkSteps checks that each step starts on the frame on which the last one ended, and shows one beat more.
func checkSteps(t *testing.T, p *player.Player) {
	v := voice(t, "en")
	picture := func() []byte {
		picture := new(draw.Picture)
		picture.Reset(p.Time(), draw.Options{Words: v.Words})
		animation.New(picture, p.State(), p.Time(), animation.Options{Words: v.Words, Moment: p.Moment()}).Draw()
		return picture.SVG()
	}
	checkStart := func(start func()) {
		before := picture()
		start()
		if p.Playing() && !bytes.Equal(picture(), before) {
			t.Errorf("the step from %d starts on another frame", p.Time())
		}
	}
	captions := p.Moment().Script.Captions
	for _, c := range captions {
		checkStart(p.NextBeat)
		for p.Playing() {
			p.Tick(2 * frame)
		}
		if got, want := p.Caption(v), v.Say(c.Lead, c.Result); got != want {
			t.Fatalf("a step ends on %q, want %q", got, want)
		}
	}
	for i := len(captions) - 2; i >= 0; i-- {
		p.PreviousBeat()
		if got := p.Moment().Caption(); got.Event != captions[i].Event {
			t.Fatalf("a step back ends on %q, want beat %d", p.Caption(v), i)
		}
	}
	for _, c := range captions { // an author's stops are times
		p.Pause()
		p.SeekTo(p.Moment().Script.Cues[c.Event].T, -1)
		checkStart(func() { p.PlayTo(p.Time().Add(trace.Second), pacing.Never) })
	}
}
