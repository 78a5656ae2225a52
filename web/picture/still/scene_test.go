package still_test

import (
	"bytes"
	"encoding/xml"
	"errors"
	"flag"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/server/testing/coursetest"
	"lockstep/sim/trace"
	"lockstep/web/picture/draw"
	"lockstep/web/picture/picturetest"
	"lockstep/web/picture/still"
	"lockstep/web/playground/taptarget"
	"lockstep/web/style"
	"lockstep/web/text/phrase"
	"lockstep/web/text/phrasefiles"
)

var previewDir = flag.String("look", "", "a folder to write every case into, in every layout and language, to look at")

var layouts = map[string]still.Layout{"stage": still.Stage, "narrow": still.Narrow}

const (
	ms  = trace.Time(trace.Millisecond)
	sec = trace.Time(trace.Second)
)

// catalogCache avoids reloading catalogs, which takes longer than drawing.
var catalogCache = make(map[string]phrase.Catalog)

// words returns the catalog of one language.
func words(t testing.TB, lang string) phrase.Catalog {
	t.Helper()
	if c, ok := catalogCache[lang]; ok {
		return c
	}
	c := coursetest.Phrases(t, lang)
	c = phrasefiles.ForPlayer(c)
	catalogCache[lang] = c
	return c
}

// forEachCase calls f for every case in every layout and language.
func forEachCase(t *testing.T, f func(t *testing.T, name string, st *trace.State, at trace.Time, o still.Options)) {
	for _, lang := range phrase.Languages {
		w := words(t, lang)
		for layoutName, layout := range layouts {
			for _, c := range picturetest.Cases() {
				name := c.Name + "-" + layoutName + "-" + lang
				t.Run(name, func(t *testing.T) {
					st := trace.Fold(c.Build().Events, c.At)
					f(t, name, st, c.At, still.Options{Layout: layout, Words: w, Lang: lang, ID: c.Name})
				})
			}
		}
	}
}

func firstDifference(got, want []byte) string {
	g, w := strings.Split(string(got), "\n"), strings.Split(string(want), "\n")
	for i := range g {
		if i >= len(w) || g[i] != w[i] {
			was := ""
			if i < len(w) {
				was = w[i]
			}
			return "got  " + g[i] + "\nwant " + was
		}
	}
	return "the file has more lines"
}

// A picture is the same whatever was drawn into its memory before: another case, instant,
// layout or language.
func TestPictureDependsOnTraceAndTimeAlone(t *testing.T) {
	type drawn struct {
		events []trace.Event
		at     trace.Time
		o      still.Options
		want   string
	}
	var all []drawn
	for k, name := range []string{"broken", "promoted", "split", "crowd", "multitude", "fenced"} {
		c := picturetest.Named(t, name)
		events := c.Build().Events
		for i := range 60 {
			d := drawn{events: events, at: c.At * trace.Time(i+1) / 60}
			d.o = still.Options{Words: catalogs(t)[phrase.Languages[(i+k)%3]], Layout: still.Layout(i % 3), Hands: i%2 == 0}
			if d.o.Hands && i%5 == 0 {
				d.o.Held = taptarget.Thing{Kind: taptarget.Client, Name: "A"}
			}
			d.want = string(still.Draw(trace.Fold(events, d.at), d.at, d.o).SVG())
			all = append(all, d)
		}
	}
	rng := rand.New(rand.NewPCG(1, 2))
	rng.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	var p draw.Picture
	for i := range all {
		d := &all[i]
		still.Redraw(&p, trace.Fold(d.events, d.at), d.at, d.o)
		if got := string(p.SVG()); got != d.want {
			t.Fatalf("at %v reusing memory changed the picture: %s", trace.Duration(d.at), firstDifference([]byte(got), []byte(d.want)))
		}
	}
}

// The CSP forbids style attributes, Safari mishandles foreignObject and the transform-origin
// attribute, and a picture must not run code.
func TestMarkupIsWellFormedAndPlain(t *testing.T) {
	forEachCase(t, func(t *testing.T, name string, st *trace.State, at trace.Time, o still.Options) {
		p := still.Draw(st, at, o)
		alone := p.Standalone(style.Scene())
		for _, svg := range [][]byte{p.SVG(), alone} {
			checkMarkup(t, svg)
		}
		if *previewDir != "" {
			if err := os.WriteFile(filepath.Join(*previewDir, name+".svg"), alone, 0o666); err != nil {
				t.Fatal(err)
			}
		}
	})
}

// urlRefPattern matches a reference to an element.
var urlRefPattern = regexp.MustCompile(`^url\(#(.*)\)$`)

func checkMarkup(t *testing.T, svg []byte) {
	t.Helper()
	ids, refs := map[string]bool{}, map[string]bool{}
	parts := map[string]bool{}
	d := xml.NewDecoder(bytes.NewReader(svg))
	for {
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			t.Fatalf("not well-formed: %v", err)
		}
		el, ok := token.(xml.StartElement)
		if !ok {
			continue
		}
		switch el.Name.Local {
		case "foreignObject", "script", "image", "a":
			t.Errorf("<%s> is not allowed", el.Name.Local)
		}
		for _, a := range el.Attr {
			switch n := a.Name.Local; {
			case n == "style", n == "transform-origin", strings.HasPrefix(n, "on"), n == "href":
				t.Errorf("<%s %s=%q> is not allowed", el.Name.Local, n, a.Value)
			case n == "id":
				if ids[a.Value] {
					t.Errorf("duplicate id %q", a.Value)
				}
				ids[a.Value] = true
			case n == "aria-describedby":
				refs[a.Value] = true
			case n == "data-part":
				if parts[a.Value] {
					t.Errorf("duplicate part %q", a.Value)
				}
				parts[a.Value] = true
			}
			if m := urlRefPattern.FindStringSubmatch(a.Value); m != nil {
				refs[m[1]] = true
			}
		}
	}
	for ref := range refs {
		if !ids[ref] {
			t.Errorf("reference to missing id %q", ref)
		}
	}
}

// A user can set a TTL that is too large to display.
func TestHugeTTL(t *testing.T) {
	const ages = 1 << 62
	st := trace.State{Nodes: []trace.NodeState{{ID: "n1", Keys: []trace.HeldKey{{Name: "k", Value: "v", Dies: ages, Granted: ages}}}}}
	for _, layout := range layouts {
		svg := still.Draw(&st, 0, still.Options{Words: words(t, "en"), Layout: layout}).SVG()
		checkMarkup(t, svg)
		if !regexp.MustCompile(`class="drained"[^>]* width="0"`).Match(svg) {
			t.Errorf("layout %d: the tank of a new key is not full: %s", layout, svg)
		}
		if !bytes.Contains(svg, []byte(">21474836.47<")) {
			t.Errorf("layout %d: the TTL is not clamped: %s", layout, svg)
		}
	}
}

// A lost acquire is drawn until its attempt is decided. A lost release is drawn until the next
// attempt or a much later event.
func TestLostUntilDecided(t *testing.T) {
	s := picturetest.NewTrace(3, 2)
	s.Phase(100*ms, "A", trace.PhaseAsk, 1, 0)
	for n := 1; n <= 3; n++ {
		s.Request(100*ms, "A", 1, "set", n, 0)
	}
	s.Drop(101*ms, picturetest.Message("A", 1, "set", 3, false), "n3", trace.WhyCut, "")
	s.Timeout(150*ms, "A", 1, 3)
	s.Phase(150*ms, "A", trace.PhaseCount, 1, 0)
	undecided := len(s.Events)
	s.Decide(150*ms, "A", 1, "", 2, 1, 2)
	s.Phase(150*ms, "A", trace.PhaseWork, 1, 0)
	s.Drop(160*ms, picturetest.Message("A", 1, "set", 2, false), "n2", trace.WhyCut, "")
	working := len(s.Events)
	s.Phase(400*ms, "A", trace.PhaseGiveBack, 1, 0)
	s.Request(400*ms, "A", 1, "del", 1, 0)
	s.Drop(401*ms, picturetest.Message("A", 1, "del", 1, false), "n1", trace.WhyCut, "")
	s.Phase(450*ms, "A", trace.PhaseDone, 1, 0)
	done := len(s.Events)
	s.Phase(902*ms, "B", trace.PhaseAsk, 1, 0)
	for _, tt := range []struct {
		about  string
		events int
		want   []string
	}{
		{"undecided", undecided, []string{"set&gt;n3"}},
		{"decided, and one more is lost", working, []string{"set&gt;n2"}},
		{"done", done, []string{"del&gt;n1"}},
		{"long after", len(s.Events), nil},
	} {
		st := trace.Fold(s.Events[:tt.events], sec)
		svg := string(still.Draw(st, st.T, still.Options{Words: words(t, "en")}).SVG())
		for _, msg := range []string{"set&gt;n1", "set&gt;n2", "set&gt;n3", "del&gt;n1"} {
			if got, want := strings.Contains(svg, `data-part="lost-A/1/`+msg), slices.Contains(tt.want, msg); got != want {
				t.Errorf("%s: loss of %s drawn = %t, want %t", tt.about, msg, got, want)
			}
		}
	}
}
