package livepage

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/server/course/demolist"
	"lockstep/sim/trace"
	"lockstep/web/picture/labels"
)

func TestEveryDemoOnRedisHasAnEarlierRun(t *testing.T) {
	explanations := map[string]string{
		demolist.Failover: "+switch-master", demolist.Fencing.Name(): "+switch-master", demolist.Planned.Name(): "SENTINEL FAILOVER",
		demolist.Wait.Name(): "WAIT 1 1000", demolist.RedlockCrash: "SIGKILL", demolist.Redlock: "pexpire", demolist.RedlockNoFencing: "pexpire",
	}
	for _, demo := range slices.Concat(demolist.All, demolist.Variants) {
		run, err := LoadEarlierRun(demo.Name)
		if (err == nil) != demo.Scripted {
			t.Errorf("%s: %v", demo.Name, err)
		}
		if err != nil {
			continue
		}
		for lang, say := range catalogs(t) {
			slide, answer := string(run.Slide(say, lang, "id")), run.Conclude(say).Answer
			if answer.Reason == "" || strings.Contains(answer.Reason, "{") || run.Version == "" || !strings.Contains(slide, run.Version) {
				t.Errorf("%s, %s: on %q, the conclusion is %+v", demo.Name, lang, run.Version, answer)
			}
			if strings.Contains(slide, "CONFIG SET") {
				t.Errorf("%s, %s: the slide changes a setting, which Sentinel would save to the server's file", demo.Name, lang)
			}
			if lines := run.DecidingLines(say); len(lines) > 7 || !strings.Contains(strings.Join(lines, "\n"), explanations[demo.Name]) {
				t.Errorf("%s: the log is %q", demo.Name, lines)
			}
		}
	}
}

func TestAnEarlierRunShowsTheReleaseThatRemovedItsKey(t *testing.T) {
	for demo, want := range map[string]string{
		demolist.Wait.Name(): `A→n1 SET .*\nA→n1 WAIT .*\nA→n1 EVAL .*"del".* 1\n(?s:.*)B→n2 SET `,
		demolist.Failover:    `B→n2 SET .*\nB→n2 EVAL .*"del".* 1$`,
	} {
		run, err := LoadEarlierRun(demo)
		if err != nil {
			t.Fatal(err)
		}
		if log := strings.Join(run.DecidingLines(catalogs(t)["en"]), "\n"); !regexp.MustCompile(want).MatchString(log) {
			t.Errorf("%s: the log is:\n%s", demo, log)
		}
	}
}

func TestAnEarlierRunShowsWhatItsConclusionNames(t *testing.T) {
	for demo, want := range map[string]string{
		demolist.Failover:         `Replication was blocked on purpose\. n1 crashed before.*its own servers[^<]*<code translate="no">lockstep demo failover --brief</code></p></div>`,
		demolist.Fencing.Name():   `Replication was blocked on purpose\.`,
		demolist.Planned.Name():   `crown-n1.*crown-n2.*after n2 had stopped replicating.*role:master`,
		demolist.Wait.Name():      `After n1 crashed.*SIGKILL`,
		demolist.RedlockCrash:     `holds the lock.*4 of 5 nodes still have A’s key.*\(nil\)</samp></code></li></ol>`,
		demolist.Redlock:          `with the TTL shortened by 59\d`,
		demolist.RedlockNoFencing: `with the TTL shortened by 59\d`,
	} {
		run, err := LoadEarlierRun(demo)
		if err != nil {
			t.Fatal(err)
		}
		slide := string(run.Slide(catalogs(t)["en"], "en", "id"))
		if !regexp.MustCompile("(?s)" + want).MatchString(slide) {
			t.Errorf("%s: the slide does not match %s:\n%s", demo, want, slide)
		}
		if says, blocks := strings.Contains(slide, "on purpose"), strings.Contains(want, "on purpose"); says != blocks {
			t.Errorf("%s: the slide blames a block: %t", demo, says)
		}
	}
}

// After its sale, A finds its primary dead, and asks the sentinels where to send its release.
func TestAClientIsNotAcquiringWhileItReleases(t *testing.T) {
	run, err := LoadEarlierRun(demolist.Failover)
	if err != nil {
		t.Fatal(err)
	}

	var s trace.State
	hasReleased := false
	for i := range run.events {
		e := &run.events[i]
		s.Apply(e)
		hasReleased = hasReleased || (e.Kind == trace.Release && e.Who == "A")
		if !hasReleased || s.Client("A").Phase == trace.PhaseDone {
			continue
		}

		reader := labels.At(&s, s.T, false)
		if got, want := reader.Status(s.Client("A")).Title.Key, "scene.gives-back"; got != want {
			t.Errorf("after event %d, A's label is %s, want %s", e.Seq, got, want)
		}
	}
}
