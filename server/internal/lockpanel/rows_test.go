package lockpanel

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/testing/coursetest"
	"lockstep/lessons"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/phrase"
)

func plain(text string) string { return strings.ReplaceAll(text, "\u00a0", " ") }

// summarize gives each row as its threshold, the reason for which it breaks, or its state.
func summarize(say phrase.Catalog, s *Setup, rows []Row) string {
	var cells []string
	for _, row := range rows {
		cell := string(row.State)
		if row.State == Breaks {
			cell = either(row.isDelay(), about(say, row.Length), strings.TrimPrefix(s.resultKey(&row), "rows.breaks."))
		}
		cells = append(cells, cell)
	}
	return strings.Join(cells, ", ")
}

func TestRowsOfCommonSetups(t *testing.T) {
	const short, long = "ttl=30 work=2 ", "ttl=60 work=45 "
	f, say := newFixture(t), coursetest.Phrases(t, "en")
	for typed, want := range map[string]string{
		short + "setup=single":                       "28 s, 30 s, empty-restart, blocked",
		short + "setup=redlock":                      "28 s, 30 s, bare-majority, survived",
		short + "setup=single watchdog=on fsync=on":  "28 s, survived, blocked, blocked",
		short + "setup=redlock watchdog=on fsync=on": "28 s, survived, survived, survived",

		short + "watchdog=on":                "28 s, survived, empty-restart, two-primaries",
		short + "watchdog=on fencing=on":     "fenced, survived, fenced, fenced",
		short + "watchdog=on fsync=on":       "28 s, survived, during-failover, two-primaries",
		short + "watchdog=on wait=on":        "28 s, survived, empty-restart, two-primaries",
		short + "watchdog=on min_replicas=1": "28 s, survived, empty-restart, two-primaries",

		long:                      "15 s, 60 s, empty-restart, two-primaries",
		long + "watchdog=on":      "40 s, survived, empty-restart, two-primaries",
		long + "fsync=on":         "15 s, 60 s, failover, two-primaries",
		long + "fsync=on wait=on": "15 s, 60 s, during-failover, two-primaries",

		"setup=single ttl=30 work=105 watchdog=on fsync=on":      "20 s, survived, expired, expired",
		"ttl=4.5 work=7 watchdog=on wait=on lag=400":             "2.6 s, survived, empty-restart, expired",
		"fsync=on wait=on min_replicas=1 lag=1 down_after=1.601": "1 s, 5 s, during-failover, two-primaries",

		"scenario=redlock":          "9.7 s, 10 s, bare-majority, survived",
		"scenario=first-lock":       "9.5 s, 10 s, empty-restart, blocked",
		"scenario=provider-forgets": "24 h, 24 h, fenced, blocked",
		"scenario=paused-lease":     "8 s, 10 s", // the recipes are not made for a consensus service

		// These have only the row without a fault.
		"setup=single work=8":     "expired",
		"clients.B.work.takes=8s": "expired",
		"work=8 fencing=on":       "fenced",
		"setup=redlock ttl=50ms lock.node_timeout=1s network.latency=30ms": "blocked",
		"scenario=redlock work=20": "unchecked",
		"lock.ttl=2h":              "unchecked",
	} {
		s := f.setup(typed)
		rows := f.rows(s)
		if got := summarize(say, s, rows); got != want {
			t.Errorf("%s: got %s, want %s", typed, got, want)
		}
		f.checkEvidence(typed, s, rows)
	}
}

// checkEvidence replays each row's run to its end, and words the row.
func (f *fixture) checkEvidence(typed string, s *Setup, rows []Row) {
	f.Helper()
	say := coursetest.Phrases(f, "en")
	text := s.Assumptions(say, rows)
	for _, row := range rows {
		if row.State != Unchecked && (f.verdict(row.Run) == trace.VerdictBroken) != (row.State == Breaks) {
			f.Errorf("%s: the %s row says %s, but its run is %s", typed, row.Fault, row.State, f.verdict(row.Run))
		}
		if row.State == Breaks && row.isDelay() {
			f.checkThreshold(typed, &row)
		}
		said := s.Describe(say, &row)
		text += said.Title + said.Result + said.Note + said.Detail
	}
	if strings.Contains(text, "rows.") || strings.Contains(text, "{") {
		f.Errorf("%s: a phrase is missing in %s", typed, text)
	}
}

func TestRowsTeachTheirConditionsAndRemedies(t *testing.T) {
	f, say := newFixture(t), coursetest.Phrases(t, "en")
	for _, c := range []struct {
		typed                  string
		fault                  Fault
		text, remedies, lesson string
	}{
		{"setup=single", Crash, "Unavailable until it restarts", "fencing fsync", "one-node-is-not-enough#one-node"},
		{"setup=redlock", Crash, "and one restarts Available with a node down This needs a restart, and a holder with only 3 of the 5", "fencing fsync", "when-redlock-breaks#restart"},
		{"down_after=30", Crash, "Unavailable for about 31 s", "fencing", "one-node-is-not-enough#one-node"},
		{"setup=sentinel", Split, "still reaches the old primary", "fencing", "one-node-is-not-enough"},
		{"replicas=1", Split, "two primaries", "fencing wait", "one-node-is-not-enough"},
		{"replicas=1", Crash, "restarts before Sentinel replaces it", "fencing", "one-node-is-not-enough#one-node"},
		{"replicas=1 fsync=on work=50ms", Crash, "Breaks with 1.1 s of work", "fencing wait", "one-node-is-not-enough#delay-restart"},
		{"fsync=on", Crash, "restarts during the failover", "fencing", "one-node-is-not-enough#delay-restart"},
		{"setup=single", Pause, "about 1 s  The pause begins when the least of the TTL is left", "fencing", "fencing"},
		{"wait=on", Split, "a replica stays with the old primary", "fencing", "one-node-is-not-enough"},
		{"setup=single work=8", NoFault, "the lock expires", "watchdog fencing", "how-long"},
		{"setup=single fencing=on", Pause, "holds the data issues the tokens. Both reads and writes", "", "fencing"},
		{"scenario=numbered-writer", Pause, "go back in a failover or a restart. Writes are checked, but reads are not", "reads", "fencing"},
	} {
		s := f.setup(c.typed)
		rows := f.rows(s)
		row := &rows[slices.IndexFunc(rows, func(r Row) bool { return r.Fault == c.fault })]
		said := s.Describe(say, row)
		text := plain(said.Result + " " + said.Note + " " + said.Detail)
		if !strings.Contains(text, c.text) || strings.Join(row.Remedies, " ") != c.remedies || s.Lesson(row) != c.lesson {
			t.Errorf("%+v: got %q, %v and %s", c, text, row.Remedies, s.Lesson(row))
		}
		if slug, anchor, ok := strings.Cut(s.Lesson(row), "#"); ok {
			source, _ := fs.ReadFile(lessons.FS, slug+".en.md")
			if !strings.Contains(string(source), "{#"+anchor+"}") && !strings.Contains(string(source), `<a id="`+anchor+`"`) {
				t.Errorf("%s has no anchor %s", slug, anchor)
			}
		}
	}
}

func TestNothingSurvivesWithoutEvidence(t *testing.T) {
	f := newFixture(t)
	for name, spoil := range map[string]func([]trace.Event) []trace.Event{
		"incomplete": func(events []trace.Event) []trace.Event {
			events[len(events)-1].Verdict = trace.VerdictIncomplete
			return events
		},
		"no rival": func(events []trace.Event) []trace.Event {
			return slices.DeleteFunc(events, func(e trace.Event) bool { return e.Who == "B" })
		},
	} {
		rows, _ := f.setup("setup=redlock watchdog=on fsync=on").Rows(func(r *run.Run, read func([]trace.Event)) error {
			return f.play(r, func(events []trace.Event) { read(either(len(r.Actions) > 0, spoil(slices.Clone(events)), events)) })
		})
		if len(rows) != len(faults) || slices.ContainsFunc(rows[1:], func(r Row) bool { return r.State != Unchecked }) {
			t.Errorf("%s: got %+v", name, rows)
		}
	}
}

func TestACostlySetupIsRefusedEarly(t *testing.T) {
	f, say := newFixture(t), coursetest.Phrases(t, "en")
	for _, typed := range []string{"ttl=30 work=1h watchdog=on", "ttl=10 work=1h watchdog=on", "ttl=1h work=50min"} {
		s := f.setup(typed)
		f.played = 0
		rows := f.rows(s)
		said, assumed := s.Describe(say, &rows[0]), s.Assumptions(say, rows)
		if f.played > 2 || len(rows) != 1 || said.Title != "Too long to simulate" || strings.Contains(assumed, "tried") {
			t.Errorf("%s: got %+v and %q after %d runs", typed, said, assumed, f.played)
		}
	}
	for _, typed := range []string{"ttl=30 work=40min watchdog=on", "ttl=1h", "setup=single ttl=30 work=1h watchdog=on"} {
		if !newDuel(f.setup(typed), &budget{player: f.play}).affordable() {
			t.Errorf("%s is refused", typed)
		}
	}
}

func TestAssumptionsOfFencingAndRenewal(t *testing.T) {
	f, say := newFixture(t), coursetest.Phrases(t, "en")
	for typed, ending := range map[string]string{
		"setup=single":             "no persistence.",
		"fencing=on":               "tokens from the database.",
		"scenario=numbered-writer": "tokens from a Redis counter.",
		"watchdog=on":              "no abort if renewal fails.",

		"ttl=30 watchdog=on lock.stop_at_validity=true": "renewal every 10 s.",
	} {
		if got := plain(f.setup(typed).Assumptions(say, nil)); !strings.HasSuffix(got, ending) {
			t.Errorf("%s: got %q, want it to end with %q", typed, got, ending)
		}
	}
}

// Joined with 和, these two would say that failover is turned off too.
func TestChineseAssumptionsStayApart(t *testing.T) {
	got := newFixture(t).setup("setup=sentinel").Assumptions(coursetest.Phrases(t, "zh"), nil)
	if !strings.Contains(got, "故障转移、持久化已关闭") {
		t.Errorf("got %q", got)
	}
}
