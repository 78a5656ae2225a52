//go:build long

package scene_test

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"lockstep/internal/picture/motion"
	"lockstep/internal/picture/timechart"
	"lockstep/lessons"
	"lockstep/server/lesson"
	"lockstep/sim/lock"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/phrase"
	"lockstep/web/player"
	"lockstep/web/scene"
)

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
			if attrs["class"] == "amber" { // a fault may overhang its card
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
			l := label{text, f.x, f.y - 11, motion.TextWidth(class, text), 14}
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
			}
			var previous []byte
			for _, stop := range s.Stops {
				stops++
				played.SeekTo(stop.At, -1)
				st := played.State()
				for _, view := range timelines {
					view.Moment, view.Whole = played.Moment(), detail.Traffic() && view.Chart.Concludes(played)
				}
				picture := scene.Draw(st, stop.At, scene.Options{Detail: detail, Words: words(t, "en"), Timeline: timelines["en"]}).SVG()
				if bytes.Equal(picture, previous) {
					t.Errorf("%s#%s: the picture at %s is the same as at the stop before", l.Slug, s.ID, stop.Clock())
				}
				previous = picture
				for _, lang := range phrase.Languages {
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

var unfinished = regexp.MustCompile(`…|\{[a-z]+\}|(chart|scene|motion)\.`)

func checkLegible(t *testing.T, where string, p *draw.Picture, detail scene.Detail) {
	t.Helper()
	if !strings.Contains(p.Class, "scene-simple") || p.Width > 600 || p.Height > 540 {
		t.Errorf("%s: got a %dx%d %s, want a simple picture within 600x540", where, p.Width, p.Height, p.Class)
		return
	}
	labels := simpleLabels(t, where, p)
	limit := map[scene.Detail]int{scene.DetailMutex: 11, scene.DetailBasic: 20, scene.DetailKeys: 26, scene.DetailTiming: 28,
		scene.DetailRace: 60, scene.DetailLoad: 40}[detail]
	counted := len(labels)
	if counted < 4 || counted > limit {
		t.Errorf("%s: %d labels, want 4 to %d", where, counted, limit)
	}
	for i, a := range labels {
		if unfinished.MatchString(a.text) {
			t.Errorf("%s: %q is truncated or untranslated", where, a.text)
		}
		for _, b := range labels[:i] {
			if a.x < b.x+b.w && b.x < a.x+a.w && a.y < b.y+b.h && b.y < a.y+a.h {
				t.Errorf("%s: %q overlaps %q", where, a.text, b.text)
			}
		}
	}
}
