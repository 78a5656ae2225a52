package classpages

import (
	"strings"
	"testing"

	"lockstep/server/classroom/room"
	"lockstep/server/site/sitetest"
)

func TestATickedDemoIsAStepEvenIfItCannotRun(t *testing.T) {
	c := roundsContent(t, sitetest.OwnRounds)
	v := &roomRequest{lang: "en", scenes: []room.Scene{{Lesson: "game"}}, outlines: map[string]map[string]bool{"game": {"demo:failover": true, "demo:sandbox": true}}}
	for name, test := range map[string]struct {
		menu *demoMenu
		want string
	}{
		"without --demos": {nil, "failover:slide sandbox:demo"},
		"without Redis":   {&demoMenu{Simulated: true}, "failover:demo redlock-crash:demo redlock-no-fencing:demo redlock:demo sandbox:demo"},
		"with Redis":      {&demoMenu{}, "failover:demo redlock-crash:demo redlock-no-fencing:demo redlock:demo sandbox:demo"},
	} {
		var got []string
		for _, row := range c.placeDemos(v, nil, test.menu) {
			for _, step := range c.stepsOf(v, row) {
				got = append(got, row.Demo+":"+string(step.Kind))
			}
		}
		if strings.Join(got, " ") != test.want {
			t.Errorf("%s: the steps are %q, want %q", name, got, test.want)
		}
	}
}
