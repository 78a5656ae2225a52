//go:build browser

package browsertest

import "slices"

// repair names a scene and two outcomes of its control, by their labels.
type repair struct{ id, failure, fix string }

// repairs lists the controls of the production lessons, by lesson.
var repairs = map[string][]repair{
	"run-once": {
		{"twice", "Ran twice", "Ran once"},
		{"stranded", "B waits for the TTL", "B takes over"},
	},
	"redis-cluster": {
		{"two-slots", "Never charged", "Charged once"},
		{"one-vote", "Never charged", "Charged once"},
		{"takeover", "Charged twice", "Charged once"},
	},
	"shared-locks": {
		{"leak", "Permits leaked", "C gets a permit"},
		{"reader", "Long", "Short"},
		{"order", "Deadlock", "Both finish"},
		{"hot", "One at a time", "In parallel"},
	},
	"redisson":    {{"fixed-lease", "Oversold", "Sold once"}},
	"stuck-locks": {{"late-del", "Charged twice", "No harm"}},
	"database-locks": {
		{"timeout", "B waits for A", "B charges, A fails"},
		{"shared-session", "Charged twice", "Charged once"},
		{"where", "Charged twice", "Charged once"},
	},
}

// checkRepairs checks that each control can show both the failure and its fix.
func checkRepairs(b *tab, scenes []repair) {
	b.t.Helper()
	for _, s := range scenes {
		c, g := waitControl(b, "#"+s.id), figure{b, s.id}
		var pictures []string
		for _, label := range []string{s.failure, s.fix} {
			position := slices.IndexFunc(c.positions, func(p struct{ Link, Label string }) bool { return p.Label == label })
			if position < 0 {
				b.t.Fatalf("#%s: no position of the control gives %q", s.id, label)
			}
			c.set(position)
			c.waitVariant(position)
			c.waitPaint()
			pictures = append(pictures, g.picture())
			damaged := slices.Contains([]string{"Ran twice", "Charged twice", "Oversold"}, label)
			if b.exists("#"+s.id+" .stage :is(.ruined, .damaged)") != damaged {
				b.t.Errorf("#%s: the picture does not agree with %q", s.id, label)
			}
		}
		if pictures[0] == pictures[1] {
			b.t.Errorf("#%s: the repair looks like the failure", s.id)
		}
	}
}
