package animation

import (
	"path/filepath"
	"strings"
	"testing"

	"lockstep/server/testing/coursetest"
	"lockstep/sim/testing/golden"
	"lockstep/sim/trace"
	"lockstep/web/picture/draw"
	"lockstep/web/picture/picturetest"
)

func drawState(st *trace.State, at trace.Time, o Options) *Frame {
	picture := new(draw.Picture)
	picture.Reset(at, draw.Options{Words: o.Words})
	f := New(picture, st, at, o)
	f.Draw()
	return f
}

// The cases take turns at the two widths. After -update, look at them: see the flag -look in web/picture/still.
func TestPictures(t *testing.T) {
	for i, c := range picturetest.Cases() {
		o := Options{Words: coursetest.Phrases(t, "en"), Wide: i%2 == 0, Technical: true, Detailed: true}
		svg := string(drawState(trace.Fold(c.Build().Events, c.At), c.At, o).SVG())
		got := "<!-- " + c.Description + " -->\n" + strings.ReplaceAll(svg, "<g data-part", "\n<g data-part") + "\n"
		golden.Compare(t, filepath.Join("testdata", c.Name+".svg"), got)
	}
}

// This test states what each case must show. The golden files record only its appearance.
func TestPictureContents(t *testing.T) {
	for _, tt := range []struct{ name, has, lacks string }{
		{"before", "not started|no lock|>empty<", `class="tie`},
		{"asking", "lost-A/1/set&gt;n1|step 2 of 5|vote solid|>OK<|>SET NX<|crashed", ">3 of 5"},
		{"held", `holds the lock|>5 of 5, needs 3<|retry in <tspan data-slot="hundredths">0.18<|no majority|>a7f3<`, "believer"},
		{"refused", "refusal|timeout plain warning|>late<|>nil<", "broken"},
		{"releasing", ">DEL if mine<|lost-A/1/del", "EVAL"},
		{"parted", "believer|holds the lock|false: lock lost|tie believed|expired", "holder"},
		{"broken", "two at once|not guaranteed|lock lost", "data intact"},
		{"paused", ">10.00</tspan> s to go|>paused<", "crashed"},
		{"crashed", "never released|since 1.000 s|gave up|owned who-a", "holds the lock"},
		{"too-late", "3 OK, too late|releasing on all", "holder"},
		{"replicating", "crown-n1|>replica<|pending-n1/1/replicate&gt;n2|unpaid", "believer"},
		{"electing", "vote?|lock lost", "crown-n2"},
		{"promoted", "crown-n2|old primary|not guaranteed", "crown-n1"},
		{"split", "partition-1|crown-n2", "partition-2"},
		{"fenced", ">33<|>&lt;<|>34<|rejected|REFUSED", "harm"},
		{"partitioned", "B→n1 cut|+300 ms|−12.5 %", "boundary"},
		{"clocks", "+10 s<|×1.02|−5 s<|warning end", "crashed"},
		{"delayed", "due 91 s|+90 s|>charge<", "charged"},
		{"stalled", "stalled|pending-A|unique constraint", "paused"},
		{"forever", "no TTL|deadlock|never released", "holder"},
		{"reentrant", "a7×2|∞|re-entering", "believer"},
		{"service", "Consensus lock service|>ACQUIRE<|token 34", "Redis"},
		{"numbers", "token, no lock|highest|read, token 33", "broken"},
		{"rooms", "3 in stock|idempotency key", "broken"},
	} {
		c := picturetest.Named(t, tt.name)
		o := Options{Words: coursetest.Phrases(t, "en"), Wide: true, Technical: true, Detailed: true}
		svg := string(drawState(trace.Fold(c.Build().Events, c.At), c.At, o).SVG())
		for want := range strings.SplitSeq(tt.has, "|") {
			if !strings.Contains(svg, want) {
				t.Errorf("%s lacks %q", tt.name, want)
			}
		}
		if strings.Contains(svg, tt.lacks) {
			t.Errorf("%s has %q", tt.name, tt.lacks)
		}
	}
}
