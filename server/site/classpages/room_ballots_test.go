package classpages

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"lockstep/server/classroom/room"
	"lockstep/server/site/sitetest"
)

func roundsContent(t *testing.T, game string) *roomContent {
	t.Helper()
	c := newSiteWithLessons(t, fstest.MapFS{
		"breaking.en.md": {Data: []byte(sitetest.ChallengeLesson)}, "game.en.md": {Data: []byte(game)},
		"playground.yaml": {Data: []byte("rounds: game\ngroups: []\n")},
	}).config
	return newRoomContent(&c, buildSite(t, c).shared)
}

func topicOfRounds(t *testing.T, game string) room.Topic {
	t.Helper()
	topic, _ := roundsContent(t, game).topic("en", "", "", "game")
	return topic
}

func TestEachChoiceOfTheRoundsIsAQuestion(t *testing.T) {
	game := strings.NewReplacer(
		"moments: [", `moments: [{at: 0s, name: "A & B are <idle>"}, `,
		"cards: [", "cards: [{name: Shorter TTL, text: 1 s, set: {lock.ttl: 1s}, after: Worse.}, ",
	).Replace(sitetest.OwnRounds)
	questions := topicOfRounds(t, game).Questions
	if len(questions) != 2 || questions[0].ID != "game/crash-it" || questions[1].ID != "game/guard-it" {
		t.Fatalf("questions: %+v", questions)
	}
	for _, q := range questions {
		if q.Saved != nil {
			t.Errorf("a vote on %s would count as a learner's progress", q.ID)
		}
	}
	taps, cards := questions[0], questions[1]
	for _, want := range []struct{ lang, option string }{
		{"en", "<span data-move='0 client:B'>Crash B <small>(A &amp; B are &lt;idle&gt;)</small></span>"},
		{"en", "<span data-move='1 client:A'>Crash A <small>(A is working)</small></span>"},
	} {
		if !slices.ContainsFunc(taps.Options, func(o room.Text) bool { return o[want.lang] == want.option }) {
			t.Errorf("no option is %s: %v", want.option, taps.Options)
		}
	}
	if right := taps.Options[taps.Right]; !strings.Contains(right["en"], " client:A'>Crash A") || strings.Contains(right["zh"], "Crash") {
		t.Errorf("the winning tap is %v", right)
	}
	if len(cards.Options) != 2 || cards.Options[cards.Right]["ms"] != "<span data-move='card 1'>Longer TTL</span>" {
		t.Errorf("card %d of %v wins", cards.Right, cards.Options)
	}
}

func TestAChallengeThatNeedsSeveralTapsHasNoQuestion(t *testing.T) {
	game := strings.Replace(sitetest.OwnRounds, "crash: {client: A}}]", "crash: {client: A}}, {at: 50ms, crash: {client: B}}]", 1)
	if questions := topicOfRounds(t, game).Questions; len(questions) != 1 || questions[0].ID != "game/guard-it" {
		t.Errorf("questions: %+v", questions)
	}
}

// Its cards appear only there.
func TestAPageThatOpensWithARepairStartsAtTheFailure(t *testing.T) {
	game := strings.Replace(sitetest.OwnRounds, "detail: keys\nask: Keep", "detail: mutex\nask: Keep", 1)
	if scenes := topicOfRounds(t, game).Scenes; len(scenes) != 2 || scenes[1].Start == 0 {
		t.Errorf("scenes: %+v", scenes)
	}
}
