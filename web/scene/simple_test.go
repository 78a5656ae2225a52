package scene_test

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/coursetest"
	"lockstep/internal/picture/timechart"
	"lockstep/internal/testenv"
	"lockstep/lessons"
	"lockstep/server/lesson"
	"lockstep/sim/lock"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	simulated "lockstep/sim/world"
	"lockstep/web/draw"
	"lockstep/web/phrase"
	"lockstep/web/player"
	"lockstep/web/scene"
	"lockstep/web/style"
)

// simulator returns a function that plays built-in scenarios.
func simulator(t *testing.T) func(*run.Run) []trace.Event {
	library := coursetest.Library(t)
	engine := simulated.NewEngine()
	t.Cleanup(func() { engine.Close() })
	return func(r *run.Run) []trace.Event {
		events, err := library.Play(engine, r, 0)
		if err != nil {
			t.Fatal(err)
		}
		return events
	}
}

// simpleLabels returns the estimated bounds of every text except badge letters, and
// reports those that leave their card or the picture.
func simpleLabels(t *testing.T, where string, p *draw.Picture) (all []label) {
	t.Helper()
	type frame struct {
		x, y   float64
		bounds label
		chart  bool    // its text is smaller
		scale  float64 // of a wide chart; 0 for none
	}
	stack := []frame{{bounds: label{w: float64(p.Width), h: float64(p.Height)}}}
	var text, class string
	decoder := xml.NewDecoder(bytes.NewReader(p.SVG()))
	for token, err := decoder.Token(); err == nil; token, err = decoder.Token() {
		f := stack[len(stack)-1]
		switch el := token.(type) {
		case xml.StartElement:
			attrs := map[string]string{"x": "0", "y": "0"}
			for _, a := range el.Attr {
				attrs[a.Name.Local] = a.Value
			}
			if m := translatePattern.FindStringSubmatch(attrs["transform"]); m != nil {
				f.x, f.y = f.x+number(t, m[1]), f.y+number(t, m[2])
			}
			f.x, f.y = f.x+number(t, attrs["x"]), f.y+number(t, attrs["y"])
			if f.chart = f.chart || attrs["class"] == "chart"; f.chart && attrs["transform"] == "scale(1.0833)" {
				f.scale = 1.0833
			}
			if attrs["class"] == "card" {
				stack[len(stack)-1].bounds = label{x: f.x, y: f.y, w: number(t, attrs["width"]), h: number(t, attrs["height"])}
			}
			if attrs["class"] == "tag amber" { // a fault may overhang its card
				f.bounds = stack[0].bounds
			}
			if el.Name.Local == "text" {
				text, class = "", attrs["class"]
			}
			stack = append(stack, f)
		case xml.CharData:
			text += string(el)
		case xml.EndElement:
			stack = stack[:len(stack)-1]
			if el.Name.Local != "text" || class == "badge-letter" {
				continue
			}
			l := label{text, f.x, f.y - 11, float64(scene.LabelWidth(class, text, p.Width > 360)) / 100, 14}
			if f.chart {
				size, scale := draw.Unit(1200), max(f.scale, 1)
				if strings.Contains(class, "finding-text") {
					size = 1300
				}
				width := timechart.TextWidth(text, size, size == 1300 || strings.Contains(class, "strong") || strings.Contains(class, "on-stored"))
				l = label{text, f.x * scale, (f.y - 9) * scale, float64(width) / 100 * scale, 10 * scale}
			}
			if strings.Contains(class, "mid") {
				l.x -= l.w / 2
			} else if strings.Contains(class, "end") {
				l.x -= l.w
			}
			if b := f.bounds; l.x < b.x || l.y < b.y || l.x+l.w > b.x+b.w || l.y+l.h > b.y+b.h {
				t.Errorf("%s: %q overflows", where, text)
			}
			all = append(all, l)
		}
	}
	return all
}

func TestLessonStopsAreLegible(t *testing.T) {
	testenv.Long(t)
	simulate := simulator(t)
	course, err := lesson.Load(lessons.FS, lesson.Options{
		Phrases: catalogs(t), Source: lock.Source,
		Play: func(r *run.Run) ([]trace.Event, error) { return simulate(r), nil },
	})
	if err != nil {
		t.Fatal(err)
	}
	stops := 0
	for _, l := range course.Lessons("en") {
		for _, s := range l.Scenes {
			events, detail := simulate(&s.Run), s.Detail
			if !detail.Simple() {
				detail = scene.DetailKeys
			}
			played := player.New(0, s.Until)
			played.Add(events, true)
			timelines := make(map[string]*timechart.View)
			for _, lang := range phrase.Languages {
				timelines[lang] = s.Timeline(played, detail, words(t, lang))
				timelines[lang].Whole = false
			}
			var previous []byte
			for _, stop := range s.Stops {
				stops++
				st := trace.Fold(events, stop.At)
				picture := scene.Draw(st, stop.At, scene.Options{Detail: detail, Words: words(t, "en"), Timeline: timelines["en"]}).SVG()
				if bytes.Equal(picture, previous) {
					t.Errorf("%s#%s: the picture at %s is the same as at the stop before", l.Slug, s.ID, stop.Clock())
				}
				previous = picture
				played.SeekTo(stop.At, -1)
				for _, lang := range phrase.Languages {
					timelines[lang].Whole = timelines[lang].Chart.Concludes(played)
					for _, layout := range []string{"narrow", "stage"} {
						p := scene.Draw(st, stop.At, scene.Options{Layout: layouts[layout], Detail: detail, Words: words(t, lang), Timeline: timelines[lang]})
						checkLegible(t, fmt.Sprintf("%s#%s at %s, %s, %s", l.Slug, s.ID, stop.Clock(), layout, lang), p, detail)
					}
				}
			}
		}
	}
	if stops < 100 {
		t.Errorf("checked only %d stops", stops)
	}
}

func checkLegible(t *testing.T, where string, p *draw.Picture, detail scene.Detail) {
	t.Helper()
	if !strings.Contains(p.Class, "scene-simple") || p.Width > 600 || p.Height > 400 {
		t.Errorf("%s: got a %dx%d %s, want a simple picture within 600x400", where, p.Width, p.Height, p.Class)
		return
	}
	labels := simpleLabels(t, where, p)
	limit := map[scene.Detail]int{scene.DetailMutex: 11, scene.DetailBasic: 20, scene.DetailKeys: 26, scene.DetailTiming: 28,
		scene.DetailRace: 60, scene.DetailLoad: 40}[detail]
	counted := len(labels)
	if !detail.Traffic() && !bytes.Contains(p.SVG(), []byte(`class="card"`)) { // the lanes have replaced the boxes
		limit = 50
	} else if _, lanes, found := bytes.Cut(p.SVG(), []byte(`data-part="chart-`)); found && !detail.Traffic() { // thin lanes add only names and ticks
		counted -= bytes.Count(lanes, []byte("<text"))
	}
	if counted < 4 || counted > limit {
		t.Errorf("%s: %d labels, want 4 to %d", where, counted, limit)
	}
	for i, a := range labels {
		if strings.ContainsAny(a.text, "…{") || strings.Contains(a.text, "chart.") || strings.Contains(a.text, "scene.") {
			t.Errorf("%s: %q is truncated or untranslated", where, a.text)
		}
		for _, b := range labels[:i] {
			if a.x < b.x+b.w && b.x < a.x+a.w && a.y < b.y+b.h && b.y < a.y+a.h {
				t.Errorf("%s: %q overlaps %q", where, a.text, b.text)
			}
		}
	}
}

func TestDamageAndRescueAreDrawn(t *testing.T) {
	simulate := simulator(t)
	slip := regexp.MustCompile(`class="receipt (\w+ who-\w)`)
	for _, tt := range []struct{ scenario, text, slips string }{
		{"own-mutex", "charged twice", "applied who-a,excess who-b,"},
		{"first-lock", "charged once", "applied who-a,"},
		{"failover", "sold 2 of 1", "applied who-b,excess who-a,"},
		{"foreign-release-spared", "sold 2 of 2", "applied who-a,applied who-b,"},
		{"paused-writer", "B’s write is lost", "overwritten who-b,applied who-a,"},
		{"numbered-writer", "32 &lt; 33", "applied who-b,blocked who-a,"},
		{"numbered-writer", "=33<", "applied who-b,blocked who-a,"},
		{"idempotency", "duplicate", "applied who-a,blocked who-a,"},
		{"provider-fenced", ">ignores ", "applied who-b,excess who-a,"},
		{"provider-shared-key", "charged once", "applied who-b,blocked who-a,"},
	} {
		events := simulate(&run.Run{Scenario: tt.scenario})
		st := trace.Fold(events, events[len(events)-1].T)
		for _, detail := range []scene.Detail{scene.DetailKeys, scene.DetailFull} {
			for name, layout := range layouts {
				p := scene.Draw(st, st.T, scene.Options{Layout: layout, Detail: detail, Words: words(t, "en")})
				checkMarkup(t, p.Standalone(style.Scene()))
				_, svg, _ := strings.Cut(string(p.SVG()), "</desc>")
				if got := strings.Contains(svg, "data intact"); got != (detail == scene.DetailFull && (tt.scenario == "numbered-writer" || tt.scenario == "provider-shared-key")) {
					t.Errorf("%s, %s, %s: marked as rescued: %t", tt.scenario, detail, name, got)
				}
				slips := ""
				for _, m := range slip.FindAllStringSubmatch(svg, -1) {
					slips += m[1] + ","
				}
				if found := strings.Contains(svg, tt.text); !found || slips != tt.slips {
					t.Errorf("%s, %s, %s: shows %q: %t; slips are %q, want %q", tt.scenario, detail, name, tt.text, found, slips, tt.slips)
				}
			}
		}
	}
}

func TestStaleWriteThatPassesTheFenceIsAFailure(t *testing.T) {
	events := simulator(t)(&run.Run{Scenario: "numbered-writer", Params: []run.Param{
		{Name: "faults.1.when.phase", Value: "count"}, {Name: "lock.stop_at_validity", Value: "false"}, {Name: "lock.fence_on_read", Value: "true"},
		{Name: "clients.B.work.takes", Value: "5s"}, {Name: "clients.B.work.write_at", Value: "4s"},
	}})
	st := trace.Fold(events, events[len(events)-1].T)
	for name, layout := range layouts {
		svg := string(scene.Draw(st, st.T, scene.Options{Layout: layout, Detail: scene.DetailKeys, Words: words(t, "en")}).SVG())
		for text, want := range map[string]bool{">stale write<": true, "protected damaged": true, "receipt excess who-a": true, "written once": false} {
			if strings.Contains(svg, text) != want {
				t.Errorf("%s: shows %q: %t", name, text, !want)
			}
		}
	}
}

func TestSimplePicturesNameTheCause(t *testing.T) {
	simulate := simulator(t)
	for _, tt := range []struct {
		scenario string
		at       trace.Time
		text     string
		count    int
	}{
		{"late-charge", 10100 * ms, "A’s lock expired", 1},
		{"late-charge", sec, "in your database", 1},
		{"provider-fenced", sec, "external payment provider", 1},
		{"setnx-crash", sec, "never sent EXPIRE", 1},
		{"foreign-release", 12100 * ms, ">deleted<", 1},
		{"foreign-release-spared", 12100 * ms, "didn’t delete", 1},
		{"watchdog-paused", 13 * sec, "watchdog paused too", 1},
		{"commit-after-release", 150 * ms, "not committed yet", 1},
		{"renewed", 7 * sec, "renewed 2×", 1},
		{"failover", 10 * ms, "not replicated", 1},
		{"failover-wait", 1100 * ms, "priority 50", 1},
		{"failover-wait", 1100 * ms, "priority 100", 1},
		{"failover", 10 * ms, "priority", 0},
		{"redlock", 125 * ms, `data-part="refusal`, 5},
		{"habit-late-look", 9 * sec, "signal aborted", 0},
		{"habit-late-look", 13900 * ms, "signal aborted", 1},
		{"clock-jump", 1100 * ms, "clock +10 s", 1},
		{"habit-own-leftovers", 100 * ms, "orphan key", 1},
		{"cache-rebuilt", sec, "1 working · 9 turned away", 1},
		{"consensus", 600 * ms, `class="owned`, 2}, // the crashed member has no key
	} {
		st := trace.Fold(simulate(&run.Run{Scenario: tt.scenario}), tt.at)
		p := scene.Draw(st, tt.at, scene.Options{Detail: scene.DetailKeys, Words: words(t, "en")})
		_, svg, _ := strings.Cut(string(p.SVG()), "</desc>")
		if got := strings.Count(svg, tt.text); got != tt.count {
			t.Errorf("%s shows %q %d times, want %d", tt.scenario, tt.text, got, tt.count)
		}
	}
}

func TestWatchdogIsNotStoppedBeforeItStarts(t *testing.T) {
	events := simulator(t)(&run.Run{Scenario: "renewed"})
	entry := slices.IndexFunc(events, func(e trace.Event) bool { return e.Kind == trace.Enter })
	at := events[entry].T
	p := scene.Draw(trace.Fold(events[:entry+1], at), at, scene.Options{Detail: scene.DetailKeys, Words: words(t, "en")})
	if !strings.Contains(string(p.SVG()), "watchdog on") {
		t.Error("the watchdog is not on when its client enters the critical section")
	}
}

func TestEachLevelAddsOneIdea(t *testing.T) {
	st := trace.Fold(simulator(t)(&run.Run{Scenario: "first-lock"}), 50*ms)
	for level, name := range []string{"mutex", "basic", "keys", "timing"} {
		detail, err := scene.ParseDetail(name)
		if err != nil {
			t.Fatal(err)
		}
		svg := string(scene.Draw(st, st.T, scene.Options{Detail: detail, Words: words(t, "en")}).SVG())
		for from, idea := range []string{"Client A", "Redis", "TTL", "validity"} {
			if got := strings.Contains(svg, idea); got != (level >= from) {
				t.Errorf("%s shows %q: %t", name, idea, got)
			}
		}
	}
	if _, err := scene.ParseDetail("simple"); err == nil {
		t.Error("an unknown level was accepted")
	}
}

func TestSimplePicturesAnimateExactly(t *testing.T) {
	simulate, rng := simulator(t), rand.New(rand.NewPCG(1, 2))
	for _, name := range []string{"redlock-in-turn", "failover", "watchdog-paused", "fast-clocks", "cache-rebuilt", "idempotency", "consensus"} {
		o := scene.Options{Detail: scene.DetailTiming, Words: words(t, "en")}
		if play(t, name, simulate(&run.Run{Scenario: name}), o, rng) == 0 {
			t.Errorf("%s: every frame was redrawn", name)
		}
	}
}

func TestEveryCastDrawsAtEveryLevel(t *testing.T) {
	for _, c := range allCases() {
		st := trace.Fold(c.build().events, c.at)
		for _, detail := range []scene.Detail{scene.DetailMutex, scene.DetailBasic, scene.DetailTiming} {
			p := scene.Draw(st, c.at, scene.Options{Layout: scene.Stage, Detail: detail, Words: words(t, "en")})
			checkMarkup(t, p.SVG())
			if p.Width > 600 {
				t.Errorf("%s is %d wide", c.name, p.Width)
			}
			if len(st.Resources) > 1 && strings.Contains(p.Class, "scene-simple") {
				t.Errorf("%s: the simple view hides a resource", c.name)
			}
		}
	}
}

// At 13 px, text stays above 12 px in a picture that is scaled down to fit a phone.
func TestExportedStylesKeepSimpleTextLarge(t *testing.T) {
	sizes := regexp.MustCompile(`\.scene-(?:simple|wide)[^}]*font-size: ([0-9.]+)px`).FindAllStringSubmatch(style.Scene(), -1)
	if len(sizes) == 0 {
		t.Fatal("the exported styles lack the simple view")
	}
	for _, m := range sizes {
		if number(t, m[1]) < 13 {
			t.Errorf("%s is below 13px", m[0])
		}
	}
}
