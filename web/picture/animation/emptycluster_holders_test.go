package animation

import (
	"regexp"
	"strings"
	"testing"

	"lockstep/server/testing/coursetest"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/playback/player"
)

func TestTwoHoldersCanBeToldApart(t *testing.T) {
	holderName := regexp.MustCompile(`>([^<]+)</text><text class="doing"`)
	for _, values := range [][2]string{
		{"a", "b"},
		{"my_random_value", "my_random_value_2"},
		{"worker-1-0b7c51d2-9e44", "worker-2-0b7c51d2-9e44"},
		{"host-0b7c51d2-9e44-4c1f:1:lock", "host-0b7c51d2-9e44-4c1f:2:lock"},
	} {
		acquire := func(at trace.Duration, value string) run.Action {
			return run.Action{At: trace.Time(at), Verb: run.Command, Target: "n1", Args: strings.Fields("SET lock " + value + " NX EX 600")}
		}
		restart := run.Action{At: trace.Time(2 * trace.Second), Verb: run.Crash, Target: "n1", Restart: trace.Millisecond}
		actions := []run.Action{acquire(trace.Second, values[0]), restart, acquire(3*trace.Second, values[1])}
		events, err := coursetest.Player(t)(&run.Run{Scenario: "try-redis", Actions: actions})
		if err != nil {
			t.Fatal(err)
		}
		p := player.New(0, 0)
		p.Add(events, true)
		p.Play()

		for _, wide := range []bool{false, true} {
			_, svg := afterLastCommand(t, p, wide, 0)
			names := holderName.FindAllStringSubmatch(svg, -1)
			if len(names) != 2 {
				t.Fatalf("%q, wide %t: got the holders %q, want two", values, wide, names)
			}
			if names[0][1] == names[1][1] {
				t.Errorf("%q, wide %t: both are named %q", values, wide, names[0][1])
			}
		}
	}
}
