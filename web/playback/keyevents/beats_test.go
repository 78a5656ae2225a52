package keyevents_test

import (
	"strings"
	"testing"
	"testing/fstest"

	_ "lockstep/server/javascript" // links the interpreter, for programs
	"lockstep/server/testing/coursetest"
	"lockstep/sim/causality"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/playback/keyevents"
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/player"
	"lockstep/web/playback/walltime"
)

func play(t testing.TB, r run.Run) []trace.Event {
	t.Helper()
	engine := world.NewEngine()
	defer engine.Close()
	events, err := coursetest.Library(t).Play(engine, &r, 0)
	if err != nil {
		t.Fatal(err)
	}
	return events
}

func load(events []trace.Event) *player.Player {
	p := player.New(0, 0)
	p.SetTelling(pacing.ByBeats)
	p.Add(events, true)
	return p
}

func voice(t *testing.T, lang string) keyevents.Voice {
	return keyevents.Voice{Words: coursetest.Phrases(t, lang)}
}

func story(v keyevents.Voice, events []trace.Event) string {
	var told []string
	for _, b := range keyevents.Of(nil, causality.Pointers(events)) {
		told = append(told, strings.ReplaceAll(v.Say(b.Lead, b.Result), "\n", " "))
	}
	return strings.Join(told, " | ")
}

func TestStories(t *testing.T) {
	for scenario, want := range map[string]string{
		"failover": "A asks for the lock. A gets it. | n1 crashes. The copy of A’s key is lost. | The sentinels vote. n2 takes over, without A’s lock. | " +
			"B asks for the lock. B gets it, but A has not finished. | B sells one. 0 left. | A sells one. That item was already sold.",
		"split-vote":            "A, B and C ask for the lock. No quorum: A needs 3 votes and has 2.",
		"clock-jump":            "ahead, so A’s key expires there. | A partition",
		"watchdog":              "A renews its lock. Its TTL starts over. | B asks for the lock. Redis refuses. | B gives up.",
		"habit-absolute-expiry": "A’s key has already expired when it arrives.",
		"two-permits":           "C asks for a permit. Redis refuses.",
		"own-mutex":             "A asks for its mutex. A gets it.",
		"fenced-writer":         "A resumes. | A tries to write its line. Rejected: token 1 is too old.",
		"write-behind":          "Redis crashes. | Redis restarts. | A request gets a stale value.",
	} {
		v := voice(t, "en")
		v.Mutexes = scenario == "own-mutex"
		if got := story(v, play(t, run.Run{Scenario: scenario})); !strings.Contains(got, want) {
			t.Errorf("%s:\n got %s\nwant %s", scenario, got, want)
		}
	}
}

func TestAProgramIsRefusedOnce(t *testing.T) {
	const program = `import { createClient } from "redis";
		import { work, sleep } from "lockstep";
		const redis = await createClient().connect();
		while (!await redis.set("lock", String(Math.random()), { NX: true, PX: 30000 })) await sleep(50);
		await work();
		await redis.del("lock");`
	files := fstest.MapFS{"code/lock.mjs": {Data: []byte(program)}, "scenarios/mine.yaml": {Data: []byte(`
id: mine
title: {en: Mine}
summary: {en: Mine}
cluster: {independent: 1}
program_file: lock.mjs
clients:
  - {id: A, start: 0ms, work: {on: invoice, takes: 400ms}}
  - {id: B, start: 100ms, work: {on: invoice, takes: 400ms}}
resources: {invoice: {kind: ledger}}
`)}}
	library, err := scenario.Open(files)
	if err != nil {
		t.Fatal(err)
	}
	engine := world.NewEngine()
	defer engine.Close()
	events, err := library.Play(engine, &run.Run{Scenario: "mine"}, 0)
	if err != nil {
		t.Fatal(err)
	}
	got := story(voice(t, "en"), events)
	if want := story(voice(t, "en"), play(t, run.Run{Scenario: "first-lock"})); got != want || strings.Count(got, "Redis refuses.") != 1 {
		t.Errorf(" got %s\nwant %s", got, want)
	}
}

func TestAFormerPrimaryTakesOverWithoutAPromotion(t *testing.T) {
	events := append(play(t, run.Run{Scenario: "failover"})[:1],
		trace.Event{Kind: trace.Send, From: "s1", To: "s2", Purpose: trace.ToVote, Cmd: []string{"SENTINEL"}},
		trace.Event{Kind: trace.Send, Msg: "m", From: "s1", To: "n1", Purpose: trace.ToConfigure, Cmd: []string{"REPLICAOF", "NO", "ONE"}},
		trace.Event{Kind: trace.Deliver, Msg: "m", Who: "n1"},
	)
	if got := story(voice(t, "en"), events); got != "The sentinels vote. n1 takes over." {
		t.Errorf("got %s", got)
	}
}

func TestPlayingShowsTheFiveSteps(t *testing.T) {
	const frame = 16 * walltime.Millisecond
	for _, tt := range []struct {
		telling       pacing.Telling
		reducedMotion bool
	}{{pacing.ByBeats, false}, {pacing.ByAuthorWithSteps, false}, {pacing.ByAuthorWithSteps, true}} {
		p, v := load(play(t, run.Run{Scenario: "redlock"})), voice(t, "en")
		p.SetTelling(tt.telling)
		p.SetReducedMotion(tt.reducedMotion)
		shown := make(map[[2]string]walltime.Span)
		for p.PlayTo(21_300, pacing.Never); p.Playing(); p.Tick(frame) {
			caption := p.Caption(v)
			shown[[2]string{p.State().Clients[0].Phase, caption[strings.Index(caption, "\n")+1:]}] += frame
		}
		for _, step := range [][2]string{
			{trace.PhaseReadClock, "Step 1: A reads the clock."},
			{trace.PhaseAsk, "Step 2: A asks every node for the lock."},
			{trace.PhaseReadClockAgain, "Step 3: A’s clock shows 11 ms elapsed."},
			{trace.PhaseCount, "Step 4: 5 of 5 votes, valid for 9.9 s."},
			{trace.PhaseWork, "Step 5: A holds the lock and works."},
		} {
			if shown[step]+2*frame < readingTime(step[1]) {
				t.Errorf("%+v shows %q for %d ms: %v", tt, step, shown[step].Milliseconds(), shown)
			}
		}
	}
}

func TestAnAuthorsCaptionGetsNoSecondSentence(t *testing.T) {
	p, v := load(play(t, run.Run{Scenario: "first-lock"})), voice(t, "en")
	p.SetTelling(pacing.ByAuthor)
	for p.PlayTo(200_000, pacing.Never); p.Playing(); p.Tick(frame) {
		if got := p.Caption(v); got != "" {
			t.Fatalf("%q replaces the previous caption", got)
		}
	}
}

func TestATokenCheckIsTold(t *testing.T) {
	got := story(voice(t, "en"), play(t, run.Run{Scenario: "foreign-release-spared"}))
	if !strings.Contains(got, "A tries to release. The key is B’s, so it stays.") {
		t.Errorf("got %s", got)
	}
}

// BenchmarkShop compares the beats of a long run with all of its pacing, which includes them.
func BenchmarkShop(b *testing.B) {
	events := causality.Pointers(play(b, run.Run{Scenario: "shop"}))
	b.Run("beats", func(b *testing.B) {
		for b.Loop() {
			keyevents.Of(nil, events)
		}
	})
	b.Run("pacing", func(b *testing.B) {
		for b.Loop() {
			pacing.New(nil, events)
		}
	})
}
