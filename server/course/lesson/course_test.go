package lesson_test

import (
	"encoding/xml"
	"errors"
	"io"
	"io/fs"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"lockstep/lessons"
	"lockstep/server/course/lesson"
	"lockstep/sim/lock"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/text/phrase"
)

// builtInCourse returns the built-in course, loaded once on the real engine.
func builtInCourse(t *testing.T) *lesson.Course {
	t.Helper()
	c, err := loadCourse()
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// builtInTraces holds the traces that loadCourse simulated, by link.
var builtInTraces = make(map[string][]trace.Event)

var loadCourse = sync.OnceValues(func() (*lesson.Course, error) {
	catalogs, err := lessons.Catalogs(lessons.FS)
	if err != nil {
		return nil, err
	}
	library, err := scenario.Open(lessons.FS)
	if err != nil {
		return nil, err
	}
	engine := world.NewEngine()
	defer engine.Close()
	play := func(r *run.Run) ([]trace.Event, error) {
		events, err := library.Play(engine, r, 0)
		builtInTraces[library.Link(r)] = events
		return events, err
	}
	return lesson.Load(lessons.FS, lesson.Options{
		Phrases: catalogs, Source: lock.Source, Play: play, Link: library.Link,
	})
})

func TestCourseAgreesAcrossLanguages(t *testing.T) {
	for _, problem := range builtInCourse(t).Disagreements() {
		t.Error(problem)
	}
}

func TestTheOverviewTakesTheTenMinutesOfItsTitle(t *testing.T) {
	for _, lang := range phrase.Languages {
		overview, _ := builtInCourse(t).Lesson(lang, lesson.OverviewSlug)
		if overview.Minutes() != 10 {
			t.Errorf("%s takes %s, want 10 minutes when rounded", overview.File, overview.Duration)
		}
	}
}

// The content security policy forbids inline styles and scripts. Ids must be unique, and every
// aria-labelledby must resolve.
func TestCourseFollowsContentSecurityPolicy(t *testing.T) {
	c := builtInCourse(t)
	for _, lang := range phrase.Languages {
		for _, l := range c.Lessons(lang) {
			ids, refs := make(map[string]bool), make(map[string]bool)
			for _, e := range elements(t, string(l.Body)) {
				if name := e.Name.Local; name == "script" || name == "style" || name == "iframe" || name == "foreignObject" {
					t.Errorf("%s %s contains <%s>", l.Slug, lang, name)
				}
				for _, a := range e.Attr {
					switch name := strings.ToLower(a.Name.Local); {
					case e.Name.Local == "a" && name == "href" && strings.HasPrefix(a.Value, "https://"):
						// Links are allowed; only resources that load automatically must be
						// local.
					case name == "style" || strings.HasPrefix(name, "on") || strings.Contains(a.Value, "://") && name != "xmlns":
						t.Errorf("%s %s: <%s %s=%q>", l.Slug, lang, e.Name.Local, name, a.Value)
					case name == "id" && ids[a.Value]:
						t.Errorf("%s %s has the id %q twice", l.Slug, lang, a.Value)
					case name == "id":
						ids[a.Value] = true
					case name == "aria-labelledby":
						refs[a.Value] = true
					}
				}
			}
			if len(refs) < len(l.Scenes) {
				t.Errorf("%s %s: %d accessible names for %d figures", l.Slug, lang, len(refs), len(l.Scenes))
			}
			for ref := range refs {
				if !ids[ref] {
					t.Errorf("%s %s refers to the id %q, which does not exist", l.Slug, lang, ref)
				}
			}
		}
	}
}

func elements(t *testing.T, body string) []xml.StartElement {
	t.Helper()
	d := xml.NewDecoder(strings.NewReader(body))
	d.Strict, d.AutoClose, d.Entity = false, xml.HTMLAutoClose, xml.HTMLEntity
	var list []xml.StartElement
	for {
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			return list
		}
		if err != nil {
			t.Fatal(err)
		}
		if e, ok := token.(xml.StartElement); ok {
			list = append(list, e.Copy())
		}
	}
}

// externalDurations lists, by lesson, the quoted durations that no scene produces, each with
// its origin.
var externalDurations = map[string]map[string]string{
	"check-up":               {"800ms": "the reader's p99, in a question"},
	"do-you-need-redlock":    {"2ms": "the latency assumed in the table", "50ms": "its timeout"},
	"fencing":                {"30s": "the default down-after-milliseconds"},
	"the-first-lock":         {"10000ms": "the TTL as PX takes it", "20s": "an intended TTL", "20ms": "that number as PX takes it"},
	"how-long":               {"0.7s": "the usual duration of a charge", "1.2s": "an example p99"},
	"one-node-is-not-enough": {"10s": "the default min-replicas-max-lag", "40s": "a third of a 2 min TTL", "30s": "the default down-after-milliseconds"},
	"using-a-library":        {"200ms": "redlock-py's wait"},
	"cache-aside":            {"60s": "the samples' TTL", "50ms": "an example commit"},
	"run-once":               {"200ms": "an example job", "300ms": "an example delay", "70s": "an example hold", "50s": "an example TTL for ShedLock", "55s": "how late claimTick's default may be", "10s": "an example schedule"},
	"database-locks":         {"15s": "the usual duration of a Kubernetes Lease"},
	"redisson":               {"2s": "the samples' wait", "100s": "200 sales of 0.5 s"},
	"stuck-locks":            {"2s": "the job's usual duration", "8s": "the time from GET to DEL", "29s": "the reply to the second PTTL"},
	"rate-limiting":          {"190ms": "the 19 gaps of the burst", "200ms": "the gap between 5 calls per second", "0.05s": "one second before an example call"},
	"thundering-herds":       {"20s": "the samples' jitter", "5ms": "BASE_MS in retry-decorrelated.mjs", "13.7s": "a mean over seeds, in package program's tests", "0.6s": "another mean", "1.7s": "another mean", "1.0s": "another mean", "0.9s": "another mean", "2.2s": "the figure with its slider at full jitter"},
	"streams":                {"500ms": "the samples' idle time", "9s": "19 such idle times, rounded down", "60s": "Redis's default limit for a subscriber's buffer", "100s": "how long XADD remembers an id"},
	"when-redlock-breaks":    {"9.903s": "10.002 s, by a clock that runs 1 % fast"},
	"redlock-in-five-steps":  {"9.89s": "the worked subtraction, for an attempt of 8 ms"},
	"talk-distributed-locks": {"15s": "an example TTL", "30s": "the default down-after-milliseconds", "40s": "a third of a 2 min TTL"},
}

// Every duration in a lesson's prose comes from one of its scenes or is listed in
// externalDurations. The Redlock lesson's worked examples quote the computed validity.
func TestQuotedDurationsMatchTheSimulator(t *testing.T) {
	play := func(link string) []trace.Event {
		events := builtInTraces[link]
		if events == nil {
			t.Fatalf("loading the course did not play %s", link)
		}
		return events
	}
	c := builtInCourse(t)
	for _, lang := range phrase.Languages {
		for _, l := range slices.Concat(c.Lessons(lang), c.Talks()) {
			if l.Lang != lang {
				continue
			}
			text, err := lessons.FS.ReadFile(l.Slug + "." + lang + ".md")
			if err != nil {
				t.Fatal(err)
			}
			quoted := quotedDurations(string(text))
			computed := make(map[string]bool)
			var times []trace.Duration
			for _, s := range l.Scenes {
				events := play(s.Link)
				for d := range lockDurations(events) {
					computed[d.String()] = true
				}
				times = append(times, eventTimes(events)...)
				if s.Compare != nil {
					times = append(times, eventTimes(play(s.Compare.Link))...)
				}
				if l.Slug == "redlock-in-five-steps" && slices.Contains([]string{"with-timeout", "scene-3", "scene-4"}, s.ID) {
					decision := events[slices.IndexFunc(events, func(e trace.Event) bool { return e.Kind == trace.Decide })]
					seconds := strconv.FormatFloat(float64(decision.Validity)/float64(trace.Second), 'f', 1, 64)
					if !strings.Contains(string(text), " "+strings.Replace(seconds, "-", "−", 1)+" ") {
						t.Errorf("%s does not quote the validity of %s, %s s", l.File, s.ID, seconds)
					}
				}
			}
			for _, q := range slices.Sorted(maps.Keys(quoted)) {
				if !computed[q] && externalDurations[l.Slug][q] == "" && !matchesRounded(t, q, times) {
					t.Errorf("%s %s quotes %s, which is neither in a scene nor in externalDurations", l.Slug, lang, q)
				}
			}
		}
	}
}

// lockDurations returns the durations in a run's validity arithmetic: the TTL, reply
// latencies, elapsed time, drift and intermediate results.
func lockDurations(events []trace.Event) map[trace.Duration]bool {
	found := make(map[trace.Duration]bool)
	var ttl trace.Duration
	sentAt := make(map[string]trace.Time)
	var t1 trace.Time
	for i := range events {
		e := &events[i]
		switch e.Kind {
		case trace.Start:
			ttl = e.Clients[0].TTL
			found[ttl] = true
		case trace.Phase:
			if e.Phase == string(lock.ReadClock) {
				t1 = e.T
			}
		case trace.Send:
			sentAt[e.Msg] = e.T
		case trace.Deliver, trace.Timeout:
			sent := sentAt[strings.Replace(e.Msg, "<", ">", 1)]
			found[e.T.Sub(sent)] = true
			found[e.T.Sub(t1)] = true
		case trace.Decide:
			found[e.Elapsed], found[e.Drift], found[e.Validity] = true, true, true
			found[ttl-e.Elapsed] = true   // validity before drift is subtracted
			found[e.Drift-ttl/100] = true // the constant part of the drift, beyond 1% of the TTL
		}
	}
	return found
}

// eventTimes returns the time of every event, and the durations that events carry.
func eventTimes(events []trace.Event) []trace.Duration {
	var list []trace.Duration
	for i := range events {
		list = append(list, trace.Duration(events[i].T), events[i].Lasts)
		if k := events[i].Kind; k == trace.Answer || k == trace.Result {
			list = append(list, events[i].Elapsed)
		}
	}
	return list
}

// matchesRounded reports whether a duration in list rounds to quoted, at quoted's precision.
func matchesRounded(t *testing.T, quoted string, list []trace.Duration) bool {
	t.Helper()
	number, unit := strings.TrimRight(quoted, "ms"), trace.Second
	if strings.HasSuffix(quoted, "ms") {
		unit = trace.Millisecond
	}
	whole, digits, _ := strings.Cut(number, ".")
	for range digits {
		unit /= 10
	}
	n, err := strconv.ParseInt(whole+digits, 10, 64)
	if err != nil {
		t.Fatal(err)
	}
	value := trace.Duration(n) * unit
	return slices.ContainsFunc(list, func(d trace.Duration) bool { return 2*max(d-value, value-d) <= unit })
}

var (
	fencedBlock     = regexp.MustCompile("(?ms)^```.*?^```$")
	durationPattern = regexp.MustCompile(`(−?)\b(\d+(?:\.\d+)?) ?(毫秒|秒|ms\b|s\b)`)
)

// quotedDurations returns the durations in a lesson's prose, in a form such as 1.5s.
func quotedDurations(text string) map[string]bool {
	units := map[string]string{"毫秒": "ms", "秒": "s", "ms": "ms", "s": "s"}
	found := make(map[string]bool)
	for _, m := range durationPattern.FindAllStringSubmatch(fencedBlock.ReplaceAllString(text, ""), -1) {
		found[strings.Replace(m[1], "−", "-", 1)+m[2]+units[m[3]]] = true
	}
	return found
}

// The Lua scripts in the samples are the ones that the simulator runs.
func TestSamplesShowTheSimulatedScripts(t *testing.T) {
	compact := func(s string) string { return strings.Join(strings.Fields(s), "") }
	for file, script := range map[string]string{
		"releasing-safely/release.go":  lock.CompareAndDelete,
		"releasing-safely/release.mjs": lock.CompareAndDelete,
		"shared/release-script.mjs":    lock.CompareAndDelete,
		"the-watchdog/watchdog.go":     lock.CompareAndExpire,
		"the-watchdog/watchdog.mjs":    lock.CompareAndExpire,
	} {
		text, err := lessons.FS.ReadFile("code/" + file)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(compact(string(text)), compact(script)) {
			t.Errorf("%s does not contain %s", file, script)
		}
	}
}

// A learner reads the samples. The simulator's own Go appears only in the playground.
func TestCourseShowsNoSimulatorSource(t *testing.T) {
	names, err := fs.Glob(lessons.FS, "*.md")
	if err != nil || len(names) == 0 {
		t.Fatalf("found %d lessons: %v", len(names), err)
	}
	goSource := regexp.MustCompile("```source\nfile: \\S+\\.go\n")
	for _, name := range names {
		text, err := lessons.FS.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		if block := goSource.Find(text); block != nil {
			t.Errorf("%s shows %q", name, block)
		}
	}
}
