package spacetime_test

import (
	"bytes"
	"flag"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"lockstep/sim/testing/golden"
	"lockstep/sim/trace"
	"lockstep/web/picture/spacetime"
	"lockstep/web/style"
	"lockstep/web/text/phrase"
)

var look = flag.String("look", "", "write the pictures of TestPictures to this directory, in several widths and languages")

// goldenCase is one instant of a run. Its about field is the description in its golden file.
type goldenCase struct {
	scenario string
	at       trace.Time
	about    string
}

var goldenCases = []goldenCase{
	{"clock-jump", 2_055 * ms, `
A holds the lock on n1, n2 and n3; n3's clock jumps ten seconds forward, so its key is
gone there. B, which does not reach n1 and n2, wins n3, n4 and n5. A is inside still:
the frame on the resource's row is red and dashed, since nobody promised anything once
a clock jumps.`},
	{"failover", 3_100 * ms, `
The primary n1 crashes before its replica has A's key. The sentinels doubt, agree and
promote n2; A's belief is dashed from the crash on, and B gets the same lock from n2.`},
	{"paused-writer", 14_010 * ms, `
A's process stands still for twelve seconds: its row is hatched while its key runs out
on every node and its own time is up. B gets in; then A wakes and writes.`},
	{"lost-reply", 60 * ms, `
n1 has A's key, but its reply was taken off the wire: the line breaks off in amber.`},
	{"redlock", 12 * ms, `
A asks five nodes at once. What is on its way is dotted up to where it will arrive.`},
	{"habit-renewal-overtaken", 5_410 * ms, `
Renewals that were delayed by 400 ms arrive after A has let go: they set the keys
again, and nobody believes in those.`},
}

func (c *goldenCase) draw(t testing.TB, v spacetime.View, o spacetime.Options) []byte {
	events := scenarioEvents(t, c.scenario)
	s := newStory(events)
	v = s.Follow(v, c.at)
	p := spacetime.Draw(s, happened(events, c.at), c.at, v, o)
	if *look != "" {
		name := c.scenario + "-" + strconv.Itoa(v.Width) + "-" + o.Lang + ".svg"
		if err := os.WriteFile(filepath.Join(*look, name), p.Standalone(style.Space()), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	return p.SVG()
}

// With -update the golden files are rewritten. Review the diff, and open them in a browser.
func TestPictures(t *testing.T) {
	for _, c := range goldenCases {
		t.Run(c.scenario, func(t *testing.T) {
			got := goldenFile(c.about, c.draw(t, spacetime.View{Width: 960}, spacetime.Options{Words: phrases(t, "en"), Lang: "en", ID: c.scenario}))
			file := filepath.Join("testdata", c.scenario+".svg")
			if *look != "" {
				for _, lang := range phrase.Languages {
					for _, width := range []int{344, 900, 1000} {
						c.draw(t, spacetime.View{Width: width}, spacetime.Options{Words: phrases(t, lang), Lang: lang, ID: c.scenario})
					}
				}
			}
			golden.Compare(t, file, string(got))
		})
	}
}

// goldenFile formats a golden file: the description, then one part per line.
func goldenFile(about string, svg []byte) []byte {
	var b bytes.Buffer
	b.WriteString("<!--" + about + "\n-->\n")
	b.Write(bytes.ReplaceAll(bytes.ReplaceAll(svg, []byte("<g data-part"), []byte("\n<g data-part")), []byte("</svg>"), []byte("\n</svg>\n")))
	return b.Bytes()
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
