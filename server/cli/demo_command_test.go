package cli

import (
	"slices"
	"strings"
	"testing"

	"github.com/alecthomas/kong"

	"lockstep/server/course/demolist"
	"lockstep/server/live/livepage"
	"lockstep/web/text/phrase"
)

// A listener takes home only the slide.
func TestADemosSlideHasTheCommandThatRepeatsIt(t *testing.T) {
	for _, d := range slices.Concat(demolist.All, demolist.Variants) {
		if !d.Scripted {
			continue
		}
		command := d.Command("ms")
		run, err := livepage.LoadEarlierRun(d.Name)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(string(run.Slide(phrase.Catalog{}, "ms", "id")), ">"+command+"<") {
			t.Errorf("the slide of %s lacks %s", d.Name, command)
		}
		var c commands
		parsed, err := kong.Must(&c, kong.Vars{"version": ""}).Parse(strings.Fields(command)[1:])
		if err != nil {
			t.Fatalf("%s: %v", command, err)
		}
		starts := map[string]string{"demo failover": c.Demo.Failover.change().Name(), "demo redlock-crash": demolist.RedlockCrash, "demo redlock": demolist.Redlock}
		if c.Demo.Redlock.NoFencing {
			starts["demo redlock"] = demolist.RedlockNoFencing
		}
		if got := starts[parsed.Command()]; got != d.Name || !strings.Contains(command, "--lang ms") {
			t.Errorf("%s starts %q, want %s in Malay", command, got, d.Name)
		}
	}
}
