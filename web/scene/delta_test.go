package scene_test

import (
	"bytes"
	"strconv"
	"testing"

	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/scene"
)

// splitElements splits markup into its top-level elements.
func splitElements(markup []byte) []string {
	var children []string
	depth, from := 0, 0
	for i := 0; i < len(markup); i++ {
		if markup[i] != '<' {
			continue
		}
		end := i + bytes.IndexByte(markup[i:], '>')
		switch {
		case markup[i+1] == '/':
			depth--
		case markup[end-1] != '/':
			depth++
		}
		if depth == 0 {
			children = append(children, string(markup[from:end+1]))
			from = end + 1
		}
		i = end
	}
	return children
}

func TestBetweenEventsOnlyNumbersChange(t *testing.T) {
	c := caseNamed(t, "asking")
	st := trace.Fold(c.build().events, c.at)
	o := scene.Options{Words: words(t, "en")}
	from, to := scene.Draw(st, c.at, o), scene.Draw(st, c.at+2*ms, o)
	var d draw.Delta
	d.Between(from, to)
	if d.Whole || len(d.Changes) != 0 {
		t.Errorf("parts changed without an event: %v", d.Changes)
	}
	if len(d.Numbers) == 0 {
		t.Errorf("nothing moves while messages are in flight")
	}
}

func TestSizeChangeForcesRedraw(t *testing.T) {
	o := scene.Options{Words: words(t, "en")}
	a := scene.Draw(trace.Fold(newTrace(5, 2).events, 0), 0, o)
	b := scene.Draw(trace.Fold(newTrace(9, 6).events, 0), 0, o)
	var d draw.Delta
	if d.Between(a, b); !d.Whole {
		t.Error("want a full redraw when the size changes")
	}
}

func number(t *testing.T, s string) float64 {
	t.Helper()
	f, err := strconv.ParseFloat(s, 64)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// BenchmarkFrame draws the worst case: nine nodes, 24 clients and 200 messages.
func BenchmarkFrame(b *testing.B) {
	s := newTrace(9, 24)
	for i := range 200 {
		who := string(rune('A' + i%24))
		s.request(10*ms, who, 1+i/216, "set", 1+(i/24)%9, 60*ms)
	}
	st := trace.Fold(s.events, 11*ms)
	if len(st.Messages) != 200 {
		b.Fatalf("%d messages", len(st.Messages))
	}
	for name, o := range map[string]scene.Options{
		"figure": {}, "stage with hands": {Layout: scene.Stage, Hands: true}, "narrow with hands": {Layout: scene.Narrow, Hands: true},
	} {
		o.Words = words(b, "en")
		b.Run(name, func(b *testing.B) {
			from, to := scene.Draw(st, 11*ms, o), new(draw.Picture)
			var d draw.Delta
			at := 11 * ms
			b.ReportAllocs()
			for b.Loop() {
				at = 11*ms + (at+1)%(40*ms)
				scene.Redraw(to, st, at, o)
				d.Between(from, to)
				from, to = to, from
			}
		})
	}
}
