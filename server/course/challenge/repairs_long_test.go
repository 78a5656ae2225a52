//go:build long

package challenge

import (
	"slices"
	"strings"
	"testing"

	"lockstep/lessons"
	"lockstep/server/course/lesson"
	"lockstep/server/playground"
	"lockstep/sim/lock"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

// settings are the values of a challenge's form, by the last part of each parameter's path.
type settings map[string]string

func (s settings) is(name string, values ...string) bool { return slices.Contains(values, s[name]) }

// guarded reports whether the resource has a guard that needs nothing from the lock.
func (s settings) guarded() bool { return s.is("guard", "compare-and-set", "unique-constraint") }

// repairs says which settings work for the reason that each challenge's closing text gives. The
// test tries every option of a menu, and the listed values of a text field.
var repairs = map[string]struct {
	try    map[string][]string
	solves func(settings) bool
}{
	"same-key":      {map[string][]string{"key": {"lock:invoice-43", "lock:invoice-42"}}, func(s settings) bool { return s.is("key", "lock:invoice-42") }},
	"right-release": {nil, func(s settings) bool { return s.is("release", "script", "delex") }},
	"weather-the-storm": {
		map[string][]string{"ttl": {"2s", "3s", "5s", "6s", "9s", "11s"}, "deadline": {"1s", "10s", "none"}},
		func(s settings) bool { return s.is("ttl", "6s", "9s") && !s.is("deadline", "1s") },
	},
	"let-the-queue-move": {map[string][]string{"max_extensions": {"0", "3", "4", "none"}}, func(s settings) bool { return s.is("max_extensions", "0", "3") }},
	"sell-once": {nil, func(s settings) bool {
		return s.guarded() || s.is("guard", "conditional-update") || s.is("wait", playground.WaitOn) && !s.is("guard", "fencing") // no client has a token
	}},
	"in-time-after-all": {
		map[string][]string{"ttl": {"30s", "40s"}, "node_timeout": {"5s", "11s", "20s"}},
		func(s settings) bool { return s.is("ttl", "40s") && !s.is("node_timeout", "5s") },
	},
	"more-patience": {
		map[string][]string{"retries": {"2", "31"}, "retry_delay": {"50ms", "1s"}, "ttl": {"100ms", "8s"}},
		func(s settings) bool { return s.is("retry_delay", "1s") || s.is("retries", "31") && s.is("ttl", "8s") },
	},
	"who-looks": {
		map[string][]string{"ttl": {"10s", "60s"}},
		func(s settings) bool { return s.is("guard", "fencing", "compare-and-set") && s.is("ttl", "10s") },
	},
	"paid-once": {nil, settings.guarded},
	"remember": {
		map[string][]string{"ttl": {"10s", "60s"}, "node_timeout": {"50ms", "1s"}},
		func(s settings) bool { return s.is("persistence", "always") },
	},
	"buy-the-right-thing": {nil, func(s settings) bool {
		tokens := !s.is("fence", "none")
		if s.is("guard", "fencing") {
			return tokens
		}
		return s.guarded() || s.is("kind", trace.LockSetNX) || trace.IsSessionLock(s["kind"])
	}},
	"three-in-a-shop": {
		map[string][]string{"ttl": {"1s", "10s", "11500ms", "13s"}},
		func(s settings) bool {
			cleanupDeletes := s.is("kind", trace.LockRedlock) && s.is("release", "del") // B's failed attempt removes A's key
			return s.is("kind", trace.LockWatchdog) || s.is("ttl", "13s") && !cleanupDeletes
		},
	},
	"hand-over":   {nil, func(s settings) bool { return s.is("on_sigterm", "stop") }},
	"charge-once": {map[string][]string{"ttl": {"1s", "10m"}}, settings.guarded},
	"free-the-writer": {
		map[string][]string{"watchdog": {"none", "1s", "10s"}},
		func(s settings) bool { return s.is("watchdog", "1s") && !s.is("ttl", "30s") },
	},
	"last-word": {nil, func(s settings) bool {
		return s.is("guard", "compare-and-set") && !s.is("ttl", "60s") // a lock that outlasts the pause keeps B from buying
	}},
	"keep-the-pooler": {nil, func(s settings) bool { return s.is("kind", trace.LockRow, trace.LockAdvisoryXact) }},
}

// combinations returns every combination of values for the knobs.
func combinations(x *lesson.Challenge, knobs []playground.Knob, try map[string][]string) [][]run.Param {
	all := [][]run.Param{nil}
	for _, k := range knobs {
		values := k.Options
		if choices, limited := x.Choices[k.Path]; limited {
			values = choices
		} else if k.Form != playground.Choice {
			values = try[k.Topic]
		}
		var longer [][]run.Param
		for _, params := range all {
			for _, value := range values {
				longer = append(longer, append(slices.Clip(params), run.Param{Name: k.Path, Value: value}))
			}
		}
		all = longer
	}
	return all
}

func TestBuiltinRepairs(t *testing.T) {
	library, engine, phrases := must(scenario.Open(lessons.FS)), world.NewEngine(), catalogs(t)
	defer engine.Close()
	play := lesson.Playing(library, engine)
	unplayed := &lesson.Deferral{ // the lessons' own runs are tested elsewhere
		Slow:      func(*run.Run) bool { return true },
		NewPlayer: func() (func(*run.Run) ([]trace.Event, error), func()) { return play, func() {} },
	}
	course := must(lesson.Load(lessons.FS, lesson.Options{Phrases: phrases, Source: lock.Source, Play: play, BuiltIn: lessons.FS, Defer: unplayed}))
	for _, l := range course.Lessons("en") {
		for _, b := range l.Blocks {
			x, ok := b.Part.(*lesson.Challenge)
			if !ok || len(x.Knobs) == 0 {
				continue
			}
			want, listed := repairs[x.ID]
			if !listed {
				t.Errorf("%s: add the settings that solve it to repairs", x.ID)
				continue
			}
			s, _ := library.Get(x.Run.Scenario)
			solved := 0
			for _, params := range combinations(x, must(playground.KnobsByPath(s, x.Run.Params, x.Knobs)), want.try) {
				r, form := x.Run, settings{}
				r.Params = slices.Concat(r.Params, params)
				for _, p := range params {
					form[p.Name[strings.LastIndex(p.Name, ".")+1:]] = p.Value
				}
				events, err := library.Play(engine, &r, 0)
				if err != nil {
					continue // the form reports an impossible combination
				}
				got := Judge(phrases["en"], x, &r, events)
				if got.Met != want.solves(form) {
					t.Errorf("%s with %v: %s", x.ID, form, got.Judge)
				}
				if got.Met {
					solved++
				}
			}
			if solved == 0 {
				t.Errorf("%s: no setting solves it", x.ID)
			}
		}
	}
}
