//go:build browser

package browsertest

import (
	"fmt"
	"testing"

	"lockstep/sim/run"
)

// The page of a program's run has room for a statement that wraps, and shows it without scrolling.
func TestRunPageShowsProgram(t *testing.T) {
	t.Parallel()
	r := &run.Run{Scenario: "first-lock", Params: []run.Param{
		{Name: "program", Value: "import { work } from 'lockstep';\nawait work();\n"},
	}}
	b := open(t, serve(t).address+"en/run/"+r.Link(), desktop)
	b.wait(`document.querySelector('[data-source="program.js"]') !== null`)
	for _, s := range []screen{{width: 1366, height: 768}, {width: 1280, height: 850}, {width: 1180, height: 720}, {width: 1440, height: 900}, {width: 1920, height: 1080}, phone} {
		b.resize(s)
		box := func(edge string) float64 {
			return eval[float64](b, fmt.Sprintf(`document.querySelector("#scene-1 .lines").getBoundingClientRect().%s`, edge))
		}
		if height := box("height"); height < 100 {
			t.Errorf("%dx%d: the program has %v px, want room for five lines", s.width, s.height, height)
		}
		if bottom := box("bottom"); s != phone && bottom > float64(s.height) {
			t.Errorf("%dx%d: the program ends below the window, at %v px", s.width, s.height, bottom)
		}
	}
}
