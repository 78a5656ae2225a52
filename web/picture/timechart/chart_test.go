package timechart_test

import (
	"io/fs"
	"math"
	"path"
	"reflect"
	"regexp"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	"lockstep/lessons"
	_ "lockstep/server/course/lesson" // registers the interpreter of programs
	"lockstep/sim/causality"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/picture/draw"
	"lockstep/web/picture/timechart"
	"lockstep/web/playback/player"
	"lockstep/web/text/phrase"
)

const (
	ms  = trace.Time(trace.Millisecond)
	end = 1 << 50
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

var (
	library = sync.OnceValue(func() *scenario.Library { return must(scenario.Open(lessons.FS)) })
	english = sync.OnceValue(func() phrase.Catalog { return must(lessons.Phrases(lessons.FS, "en")) })
)

// play runs a built-in scenario. params alternates names and values.
func play(name string, params ...string) []*trace.Event {
	engine := world.NewEngine()
	defer engine.Close()
	r := &run.Run{Scenario: name}
	for i := 0; i < len(params); i += 2 {
		r.Params = append(r.Params, run.Param{Name: params[i], Value: params[i+1]})
	}
	return causality.Pointers(must(library().Play(engine, r, 0)))
}

// picture returns the markup of a view on a phone, followed by its description.
func picture(v *timechart.View, t trace.Time) string {
	var p draw.Picture
	p.Reset(t, draw.Options{ID: "test"})
	v.Draw(&p, draw.At(0, 0, 360*draw.Px, 400*draw.Px), t)
	return string(p.AppendParts(nil)) + v.Describe(t)
}

func TestPicturesShowTheCause(t *testing.T) {
	const burst = "[{at: 900ms, count: 20, every: 10ms, op: call, key: mei}]"
	for _, c := range []struct {
		run        []string
		frame      timechart.Frame
		want, omit string // separated by |
	}{
		{run: []string{"paused-writer"}, want: `>expires<|>paused 12 s<|class="overlap"|✕ B’s write is overwritten|class="struck"`, omit: "✓"},
		{run: []string{"paused-writer", "faults.0.pause.for", "6s"}, want: ">✓ 2 writes kept<", omit: `class="overlap"|✕`},
		{run: []string{"numbered-writer"}, want: ">#32<|>#33<|A is rejected|guard-shield|harmless", omit: `ruined|✕|class="overlap"`},
		{run: []string{"deploy"}, want: "SIGTERM: dies|left behind, 30 s TTL|waits 29 s"},
		{run: []string{"failover"}, want: "copy lost|takes over|✕ oversold"},
		{run: []string{"failover", "cluster.replicated.lag", "0s"}, want: "takes over|✓ sold 1 of 1", omit: "copy lost"},
		{run: []string{"foreign-release"}, want: "A deletes another client’s key"},
		{run: []string{"late-delete", "faults.2.at", "24s"}, want: "DEL by hand", omit: "removes"},
		{run: []string{"late-delete", "faults.2.at", "38s"}, want: "DEL removes B’s lock"},
		{run: []string{"lost-reply-left"}, want: ">n1’s OK is lost<|>left by a failed attempt<", omit: "Quorum of 2: "},
		{run: []string{"lost-reply"}, want: ">n1’s OK is lost<|Quorum of 2: A 2 of 3 from 3", omit: "2 of 3 from 2|failed attempt"},
		{run: []string{"delayed-charge"}, want: ">request in transit<|delayed 90 s"},
		{run: []string{"numbered-writer", "faults.1.when.phase", "count", "lock.stop_at_validity", "false", "lock.fence_on_read", "true", "clients.B.work.takes", "5s", "clients.B.work.write_at", "4s"},
			want: "✕ stale write|B is rejected", omit: "✓"},
		{run: []string{"numbered-writer", "faults", `[{at: 0s, command: {node: n1, args: [SET, "fence:lock:report", "31"]}}, {at: 5s, command: {node: n1, args: [DEL, "fence:lock:report"]}}]`},
			want: "B is rejected", omit: "✓ B|guard-shield"},
		{run: []string{"commit-after-release"}, want: ">commits after|the release<|>read: 1 left<|✕ oversold"},
		{run: []string{"commit-after-release", "clients.A.work.takes", "200ms"}, want: ">read: 0 left<", omit: "commits|1 left"},
		{run: []string{"hung-holder"}, want: `class="ttl-left|no progress`},
		{run: []string{"renewed"}, want: ">TTL renewed to 9 s<", omit: "no progress"},
		{run: []string{"first-lock"}, want: ">read: paid<", omit: "ttl-left|read: unpaid"},
		{run: []string{"reentrant"}, want: ">A acquires it again<"},
		{run: []string{"clock-jump"}, want: ">n3: expires<|>n3: clock jumps +10 s<|>n4, n5: cut off from A<|>cut off from B<"},
		{run: []string{"restart-empty"}, want: ">n3: crash, keys lost<"},
		{run: []string{"fast-clocks"}, want: ">clock 1% fast<|100 ms kept for drift|stops after writing"},
		{run: []string{"failover-wait"}, want: "confirmed by WAIT|full sync erases the key|>cut off from n1<|>takes over<", omit: "read:"},
		{run: []string{"duplicate-write"}, want: "the request is duplicated"},
		{run: []string{"provider-shared-key"}, want: ">key payment-7<", omit: "forgotten"},
		{run: []string{"provider-forgets"}, want: ">key forgotten<|>20 h<"},
		{run: []string{"setnx-crash"}, want: "crash before a TTL is set"},
		{run: []string{"setnx-crash", "clients.B.start", "1380m"}, want: ">zoomed<|>10 h<"},
		{run: []string{"setnx-forever"}, want: "never released", omit: "before a TTL"},
		{run: []string{"counter-forgets"}, want: "A is rejected: token reused"},
		{run: []string{"advisory-pooled"}, want: "! B shares A’s session"},
		{run: []string{"foreign-release-spared"}, want: "A’s release leaves B’s key|sold 2 of 2|guard-shield", omit: `✕|class="overlap"`},
		{run: []string{"opposite-orders"}, want: "waits for lock:bob|waits for lock:alice"},
		{run: []string{"limiter-crash"}, want: "✕ still refused 8.1 s later|no TTL|>limit 10<|threshold", omit: "✓"},
		{run: []string{"limiter-crash", "traffic.requests", "[{at: 100ms, to: A, op: call, key: mei}, {at: 300ms, count: 10, rate: 5, to: B, op: call, key: mei}]"}, want: ">INCR<|EXPIRE<"},
		{run: []string{"late-replies"}, want: "too late: took 12 s, TTL is 10 s", omit: "waits"},
		{run: []string{"advisory-leaked"}, want: ">held by the pooler’s session<"},
		{run: []string{"numbered-writer", "faults.1.pause.for", "9.5s"}, want: "A’s write is overwritten|>zoomed<", omit: "stale write|read with"},
		{run: []string{"numbered-writer", "faults.1.pause.for", "9.5s", "lock.fence_on_read", "true"}, want: ">read with #33<|A is rejected"},
		{run: []string{"redelivered-order"}, want: "no XACK|claims the entry"},
		{run: []string{"stampede", "program_file", "cache-stampede/no-reread.mjs"}, frame: timechart.Frame{Pile: true}, want: `>Lock<|class="queued"|21 queries, one at a time`},
		{run: []string{"cache-avalanche"}, frame: timechart.Frame{Pile: true}, want: ">Expiries<|✕ then up to 40 in 1 s"},
		{run: []string{"redlock-node-down"}, want: ">n5<|Quorum of 3|A 4 of 5|valid for 9.8 s"},
		{run: []string{"cluster-crossslot"}, want: "CROSSSLOT: key slots differ", omit: "✓|still locked"},
		{run: []string{"leaked-permits"}, want: ">Permit 1<|>Permit 2<|never released", omit: "Permit 3"},
		{run: []string{"leaked-permits", "lock.kind", "semaphore"}, want: "Permit 1: A from 2 ms, C from", omit: "Permit 3"},
		{run: []string{"cron-twice", "lock.min_hold", "3600ms"}, want: ">kept until 3.6 s<", omit: "renewed"},
		{run: []string{"watchdog"}, want: "✕ renewed, but no progress|still locked, gives up"},
		{run: []string{"watchdog-bound"}, want: "✓ A stops|without writing|B’s write is kept", omit: "no progress"},
		{run: []string{"row-lock-timeout"}, want: "✓ A fails: session ended"},
		{run: []string{"limiter-crash", "program_file", "rate-limiting/atomic.mjs"}, want: ">2–5<|✓ no call is refused", omit: "limit"},
		{run: []string{"stale-set"}, frame: timechart.Frame{Unit: "${n}", Roles: []string{"C", "Shopper"}}, want: ">Reader<|>Writer<|>Shopper<|>read $100<|>DEL<|>SET $100<|✕ gets $100"},
		{run: []string{"cluster-votes"}, want: "MOVED: not this node’s key"},
		{run: []string{"two-writers"}, want: ">SET 100<|>SET 98<|>SET 99<|99 stale"},
		{run: []string{"two-writers", "traffic.requests", "[{at: 100ms, to: A, op: write, key: 42, value: 99}, {at: 500ms, to: B, op: write, key: 42, value: 98}, {at: 2s, to: C, op: read, key: 42}]"}, want: ">UPDATE 99<|>UPDATE 98<|>SET 98<|>SET 99<"},
		{run: []string{"two-writers", "program_file", "write-through/versioned.mjs"}, want: "rejected<|A: paused 1 s from 120 ms, A is rejected"},
		{run: []string{"missed-messages"}, want: "✕ 4, 5, 6 lost|>no subscriber<|who-b reading|>2<|>4<|>6<|>8<|>10<", omit: "✓"},
		{run: []string{"stampede"}, frame: timechart.Frame{Pile: true}, want: ">limit 2<|21 queries, 20 at once|slab excess|>expired<"},
		{run: []string{"stampede", "program_file", "cache-stampede/lock.mjs"}, frame: timechart.Frame{Pile: true}, want: ">✓ 1 query<|20 wait", omit: "excess"},
		{run: []string{"window-boundary", "traffic.requests", burst}, frame: timechart.Frame{Pile: true}, want: ">count restarts<|✕ 20 admitted in 190 ms"},
		// Only a limiter whose decisions match a window or a bucket is drawn as one.
		{run: []string{"window-boundary", "traffic.requests", burst, "program_file", "rate-limiting/sliding-log.mjs"}, frame: timechart.Frame{Pile: true}, want: "✓ 10 admitted|10 refused", omit: "restarts|pail"},
		{run: []string{"window-boundary", "traffic.requests", burst, "program_file", "rate-limiting/token-bucket.mjs"}, frame: timechart.Frame{Pile: true}, want: "pail|+1 token every 100 ms", omit: "restarts"},
	} {
		got := picture(&timechart.View{Chart: timechart.New(play(c.run[0], c.run[1:]...), english(), c.frame)}, end)
		labels := regexp.MustCompile(`<[^>]*>`).ReplaceAllString(got, " ")
		for want := range strings.SplitSeq(c.want, "|") {
			if !strings.Contains(got, want) {
				t.Errorf("%v lacks %q: %s", c.run, want, strings.Join(strings.Fields(labels), " "))
			}
		}
		for omit := range strings.SplitSeq(c.omit, "|") {
			if omit != "" && strings.Contains(got, omit) {
				t.Errorf("%v has %q", c.run, omit)
			}
		}
	}
}

func TestAFailedCheckIsNotPraised(t *testing.T) {
	praise := regexp.MustCompile(`✓|harmless|guard-shield`)
	for _, r := range [][]string{
		{"first-lock"}, {"numbered-writer"}, {"watchdog-bound"}, {"foreign-release-spared"},
		{"two-writers", "program_file", "write-through/versioned.mjs"}, {"stampede", "program_file", "cache-stampede/lock.mjs"},
	} {
		events := play(r[0], r[1:]...)
		for _, failed := range []bool{false, true} {
			chart := timechart.New(events, english(), timechart.Frame{Failed: failed, Pile: r[0] == "stampede"})
			if found := praise.FindString(picture(&timechart.View{Chart: chart}, end)); (found == "") != failed {
				t.Errorf("%s, failed %t: found %q", r[0], failed, found)
			}
		}
	}
}

func TestNotesKeepClearOfMarks(t *testing.T) {
	for _, name := range []string{"failover", "late-delete", "watchdog-bound", "row-lock-timeout", "delayed-charge", "deploy", "limiter-crash"} {
		if n := timechart.New(play(name), english(), timechart.Frame{}).NotesOnMarks(); n > 0 {
			t.Errorf("%s: %d notes touch a line, a cross or an overlap", name, n)
		}
	}
}

func TestAPromotionsMarkCrossesNoText(t *testing.T) {
	mark, label := regexp.MustCompile(`<line class="stop[^>]* x1="([\d.]+)"`), regexp.MustCompile(` x="([\d.]+)"[^>]*>no key<`)
	for _, downAfter := range []string{"500ms", "1s", "1500ms"} {
		events := play("talk-last-item", "cluster", "{replicated: {replicas: 1, lag: 100ms, down_after: "+downAfter+"}}", "faults", "[{at: 1050ms, crash: {node: n1}}]")
		var p draw.Picture
		p.Reset(end, draw.Options{})
		(&timechart.View{Chart: timechart.New(events, english(), timechart.Frame{})}).Draw(&p, draw.At(0, 0, 900*draw.Px, 400*draw.Px), end)
		svg := string(p.AppendParts(nil))
		promotion, text := mark.FindStringSubmatch(svg), label.FindStringSubmatch(svg)
		if promotion == nil || text == nil {
			t.Fatalf("%s: the mark is %q, and the text %q", downAfter, promotion, text)
		}
		const halfOfText = 20
		if math.Abs(number(promotion[1])-number(text[1])) < halfOfText {
			t.Errorf("%s: the mark is at %s, and the text's middle at %s", downAfter, promotion[1], text[1])
		}
	}
}

func TestALateReleaseIsDrawnWithoutAnOverlap(t *testing.T) {
	files := fstest.MapFS{
		"code/release.mjs": {Data: must(fs.ReadFile(lessons.FS, "code/exercises/release/solution.mjs"))},
		"scenarios/late.yaml": {Data: []byte(`
id: late
title: {en: A late release}
cluster: {single: {}}
network: {latency: 1ms}
program_file: release.mjs
clients:
  - {id: A, work: {on: report, takes: 1s}}
  - {id: B, start: 300ms, work: {on: report, takes: 4s}}
resources: {report: {kind: file}}
faults: [{when: {kind: leave, who: A}, pause: {client: A, for: 6s}}]
`)},
	}
	events := causality.Pointers(must(must(scenario.Open(files)).Play(nil, &run.Run{Scenario: "late"}, 0)))
	if got := picture(&timechart.View{Chart: timechart.New(events, english(), timechart.Frame{})}, end); !strings.Contains(got, "release leaves B’s key") {
		t.Errorf("the chart lacks A's release: %s", got)
	}
}

func TestALateReleaseShowsItsCheckAndItsDelay(t *testing.T) {
	starter := string(must(fs.ReadFile(lessons.FS, "code/exercises/release/starter.mjs")))
	program := strings.Replace(starter, "await client.del", "if (await client.get(key) === token) await client.del", 1)
	files := fstest.MapFS{
		"code/release.mjs": {Data: []byte(program)},
		"scenarios/late.yaml": {Data: []byte(`
id: late
title: {en: A late release}
cluster: {single: {}}
network: {latency: 1ms}
program_file: release.mjs
clients:
  - {id: A, work: {on: report, takes: 200ms}}
  - {id: B, start: 50ms, work: {on: report, takes: 2s}}
resources: {report: {kind: file}}
faults: [{at: 208500us, delay: {msg: "A/1/del>n1", by: 5500ms}}]
`)},
	}
	events := causality.Pointers(must(must(scenario.Open(files)).Play(nil, &run.Run{Scenario: "late"}, 0)))
	got := picture(&timechart.View{Chart: timechart.New(events, english(), timechart.Frame{})}, end)
	for _, want := range []string{">GET", ">DEL is delayed", ">expires<", `class="transit`} {
		if !strings.Contains(got, want) {
			t.Errorf("the picture lacks %q", want)
		}
	}
	if strings.Contains(got, "✓") {
		t.Error("the picture has a check mark")
	}
}

func TestAKeyThatLostItsTTLSaysSo(t *testing.T) {
	files := fstest.MapFS{
		"code/renew.mjs": {Data: []byte(`
import { createClient } from "redis";
import { work } from "lockstep";
const redis = await createClient().connect();
await redis.set("lock", "a", { NX: true, PX: 3000 });
setTimeout(() => redis.set("lock", "a", { condition: "IFEQ", matchValue: "a" }), 700);
await work();
`)},
		"scenarios/renew.yaml": {Data: []byte(`
id: renew
title: {en: A renewal without a TTL}
cluster: {single: {}}
program_file: renew.mjs
clients: [{id: A, work: {on: report, takes: 5s}}]
resources: {report: {kind: file}}
`)},
	}
	events := causality.Pointers(must(must(scenario.Open(files)).Play(nil, &run.Run{Scenario: "renew"}, 0)))
	got := picture(&timechart.View{Chart: timechart.New(events, english(), timechart.Frame{})}, end)
	if !strings.Contains(got, "no TTL") || strings.Contains(got, "3 s TTL") || strings.Contains(got, "renewed") {
		t.Errorf("want a key without a TTL, got %s", got)
	}
}

func TestThePlayheadPassesBehindLabels(t *testing.T) {
	events := play("window-boundary", "traffic.requests", "[{at: 900ms, count: 20, every: 10ms, op: call, key: mei}]")
	v := &timechart.View{Chart: timechart.New(events, english(), timechart.Frame{Pile: true})}
	if n := strings.Count(picture(v, 1000*ms), `class="playhead"`); n < 3 {
		t.Errorf("the playhead has %d parts, want gaps for the restart and the count", n)
	}
}

func TestAFigureConcludesOnlyAtItsLastPausePointOrEnd(t *testing.T) {
	var events []trace.Event
	for _, e := range play("late-charge") {
		events = append(events, *e)
	}
	p := player.New(0, 0)
	p.Add(events, true)
	c := timechart.New(timechart.Events(p), english(), timechart.Frame{Last: 13_000 * ms})
	for at, want := range map[trace.Time]bool{0: false, 12_000 * ms: false, 13_000 * ms: true, 13_500 * ms: false, end: true} {
		if p.SeekTo(at, -1); c.Concludes(p) != want {
			t.Errorf("at %v: got %t, want %t", trace.Duration(at), !want, want)
		}
	}
}

// The playground draws any run, at any time and as either picture.
func TestEveryScenarioCanBeDrawn(t *testing.T) {
	files := must(fs.Glob(lessons.FS, "scenarios/*.yaml"))
	for _, file := range files {
		events := play(strings.TrimSuffix(path.Base(file), ".yaml"))
		for i, n := range []int{1, len(events) / 2, len(events), len(events)} {
			v := &timechart.View{Chart: timechart.New(events[:max(n, 1)], english(), timechart.Frame{Pile: i%2 == 1})}
			if fault := regexp.MustCompile(`(width|height)="-`).FindString(picture(v, end)); fault != "" {
				t.Errorf("%s after %d events has %s", file, n, fault)
			}
		}
	}
}

func TestNothingShowsBeforeItHappens(t *testing.T) {
	events := play("late-charge")
	v := &timechart.View{Chart: timechart.New(events, english(), timechart.Frame{})}
	for text, at := range map[string]trace.Time{"expires": 10_000 * ms, `class="overlap"`: 11_000 * ms, "charged twice": 14_000 * ms} {
		if strings.Contains(picture(v, at), text) || !strings.Contains(picture(v, at+100*ms), text) {
			t.Errorf("%s does not appear just after %v", text, trace.Duration(at))
		}
	}
	// A run that was cut off has not passed.
	safe := play("first-lock")
	if got := picture(&timechart.View{Chart: timechart.New(safe[:len(safe)-1], english(), timechart.Frame{})}, end); strings.Contains(got, "✓") {
		t.Error("an unfinished run has a check mark")
	}
}

func TestFitFindsWhatASliderMoves(t *testing.T) {
	for _, c := range []struct {
		scenario, param, low, high string
		span                       trace.Duration
		moved                      string
		zoomed                     bool
	}{
		{"late-charge", "faults.0.pause.for", "2s", "14s", 12 * trace.Second, "resume A", false},
		{"work-overruns", "lock.ttl", "1s", "5s", 4 * trace.Second, "ttl n1", false},
		{"failover", "faults.0.after", "0s", "200ms", 200 * trace.Millisecond, "fault n1", true},
		{"late-charge", "lock.node_timeout", "50ms", "250ms", 200 * trace.Millisecond, "", false},
	} {
		runs := [][]*trace.Event{play(c.scenario, c.param, c.low), play(c.scenario, c.param, c.high)}
		f := timechart.Fit(timechart.Frame{}, timechart.Runs{Events: runs, Sliders: []timechart.Slider{{Low: 0, High: 1, Range: c.span}}})
		if f.Moved != c.moved || (f.Break > 0) != c.zoomed {
			t.Errorf("%s moves %q with a break at %v; want %q, zoomed: %v", c.param, f.Moved, f.Break, c.moved, c.zoomed)
		}
		for _, events := range runs {
			if !timechart.New(events, nil, f).Fits() {
				t.Errorf("%s: a run does not fit the frame", c.param)
			}
		}
	}
}

func TestFrameSurvivesEncoding(t *testing.T) {
	for _, pile := range []bool{false, true} {
		f := timechart.Fit(timechart.Frame{Pile: pile, Unit: "${n}", Roles: []string{"A", "Reader"}}, timechart.Runs{Events: [][]*trace.Event{play("limiter-crash")}})
		if got := timechart.ParseFrame(f.String()); !reflect.DeepEqual(got, f) {
			t.Errorf("got %+v, want %+v", got, f)
		}
	}
	if got := timechart.ParseFrame("0|9|3|0|0|0|||"); got.To != 0 {
		t.Errorf("a reversed range was accepted: %+v", got)
	}
}

func TestLanesFollowAMessageAndEndWithIt(t *testing.T) {
	events := play("missed-messages")
	frame := timechart.Fit(timechart.Frame{}, timechart.Runs{Events: [][]*trace.Event{events}, Until: events[len(events)-1].T})
	if frame.To > 400*ms {
		t.Errorf("the axis ends at %d µs, long after the last order", frame.To)
	}
	if got := strings.Join(timechart.New(events, english(), frame).Rows(), " "); got != "A channel B invoices" {
		t.Errorf("rows = %s", got)
	}
}

// A program that calls EXPIRE in place of PEXPIRE renews its lock to another TTL than its first.
func TestRenewalNamesItsOwnTTL(t *testing.T) {
	events := play("renewed")
	for i, e := range events {
		if e.Kind == trace.Exec && e.Purpose == trace.ToExtend {
			events[i] = new(*e)
			events[i].Keys = []trace.Key{{Name: e.Keys[0].Name, Value: e.Keys[0].Value, PTTL: 30 * trace.Second}}
		}
	}
	view := &timechart.View{Chart: timechart.New(events, english(), timechart.Frame{})}
	if got := picture(view, events[len(events)-1].T); !strings.Contains(got, "renewed to 30") {
		t.Errorf("the chart does not name the new TTL: %s", got)
	}
}
