package classpages

import (
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"lockstep/server/classroom/room"
	"lockstep/server/course/demolist"
	"lockstep/server/course/talks"
	"lockstep/server/site/sitetest"
)

const ownTalk = "---\ntitle: Week 3\ntalk: {id: week-3}\n---\nSpoken welcome.\n\n" +
	"## Play\n```round\nfrom: game#one\n```\nSpoken rules.\n\n" +
	"```quiz\n{id: why, kind: single, ask: Choose., answers: [{text: This, right: true}, {text: That, reply: Wrong.}]}\n```\n" +
	"```quiz\n{id: runs, kind: opinion, ask: What do you run, answers: [{text: Sentinel}, {text: Cluster}]}\n```\n" +
	"## Live\n```demo\nname: failover\n```\nSpoken log.\n\n" +
	"## Watch\n\nSpoken answer.\n\n```scene\n{id: slow, scenario: S1.D, title: A slow holder}\n```\n" +
	"```predict\n{id: safe, at: 50ms, ask: Predict., answers: [{text: Broken, when: violated(mutual-exclusion)}, {text: Safe, when: otherwise, reply: Wrong.}]}\n```\n" +
	"## Read\n\n- [The lesson](breaking)\n"

func newTalkRooms(t *testing.T) roomSite {
	game := strings.NewReplacer(
		"## Crash it", "## Crash it {#one}",
		"id: guard-it", "id: guard-it\nnotes: {vote: Spoken vote., won: Spoken win., table: Spoken table.}",
	).Replace(sitetest.OwnRounds)
	files := fstest.MapFS{
		"breaking.en.md": {Data: []byte(sitetest.ChallengeLesson)}, "w.en.md": {Data: []byte(ownTalk)},
		"game.en.md":      {Data: []byte(game)},
		"playground.yaml": {Data: []byte("rounds: game\ngroups: []\n")},
		talks.File: {Data: []byte(`
- {id: lecture, title: Our lecture, lessons: [{lesson: w, notes: {~title: Go slowly.}}]}
- {id: revision, title: Our revision, lessons: [{lesson: w, notes: {~title: Go quickly.}}]}`)},
	}
	c := newSiteWithLessons(t, files).config
	c.Rooms = newRoomSite(t, "").site.config.Rooms
	c.ForAuthor = true
	var err error
	if c.Talks, err = talks.Load(nil, files, c.Course); err != nil {
		t.Fatal(err)
	}
	return roomSite{t, buildSite(t, c)}
}

func TestATalkPlacesItsRoundAndDemo(t *testing.T) {
	s := newTalkRooms(t)
	code, key := s.open(url.Values{"talk": {"week-3"}})
	presenter, phone := readBody(t, s.do("GET", "/en/room/"+code+"/drive", nil, key)), readBody(t, s.do("GET", "/en/room/"+code, nil))
	rows, steps := outlineIn(t, presenter)
	var order []string
	for _, step := range steps {
		order = append(order, step.Row)
	}
	if got, want := slices.Compact(order), []string{"~title", "game/crash-it", "w/why", "w/runs", "demo:failover", "slow", "read~list"}; !slices.Equal(got, want) {
		t.Errorf("the clicker visits %q, want %q", got, want)
	}
	if rows["w/why"]["data-index"] != rows["game/crash-it"]["data-index"] || strings.Contains(presenter, "data-changed") {
		t.Errorf("the quiz is not in the round's scene, or the talk counts as edited: %v", rows)
	}
	for note := range strings.FieldsSeq("welcome rules vote win table log answer") {
		if text := "Spoken " + note; !strings.Contains(presenter, text) || strings.Contains(phone, text) {
			t.Errorf("%q is not for the presenter alone", text)
		}
	}
	if !strings.Contains(phone, `en/lesson/breaking" target="_blank"`) {
		t.Error("a phone cannot open the reading")
	}
	if !regexp.MustCompile(`data-address="\w[^"/]*/en/lesson/breaking"`).MatchString(presenter) {
		t.Error("the reading has no address for the projector")
	}
	if !strings.Contains(presenter, `data-round="Play"`) || strings.Contains(presenter, "Round 1 of") {
		t.Error("the talk's only round has a number instead of its heading")
	}
	if n := strings.Count(phone, "<template data-scene="); n != 1 {
		t.Errorf("the round's page carries %d scenes, want only its own", n)
	}
}

func TestAnEndedRoomDoesNotLinkToAPrivateTalk(t *testing.T) {
	s := newTalkRooms(t)
	code, _ := s.open(url.Values{"talk": {"week-3"}})
	if phone := readBody(t, s.do("GET", "/en/room/"+code, nil)); strings.Contains(phone, "lesson/w\"") {
		t.Error("a phone's page links to the instructor's own talk")
	}
}

func TestAnOpinionPollIsNeitherGradedNorSaved(t *testing.T) {
	s := newTalkRooms(t)
	c := s.site.config
	content := newRoomContent(&c, buildSite(t, c).shared)
	topic, _ := content.topic("en", "", "", "w")
	i := slices.IndexFunc(topic.Questions, func(q room.Question) bool { return q.ID == "w/runs" })
	if i < 0 || topic.Questions[i].Right != -1 || topic.Questions[i].Saved != nil || len(topic.Questions[i].Options) != 2 {
		t.Errorf("the opinion poll is number %d of %+v", i, topic.Questions)
	}
	if l, _ := c.Course.Lesson("en", "w"); !slices.Equal(requiredQuestions(l), []string{"why", "safe"}) {
		t.Errorf("the gradebook has the questions %q", requiredQuestions(l))
	}
}

func TestAVoteOnADemoBelongsToItsTalk(t *testing.T) {
	demos := &roomDemos{course: newTalkRooms(t).site.config.Course}
	for _, name := range []string{demolist.Failover, demolist.Redlock} { // the talk places only the first
		demo, _ := demolist.Find(name)
		saved := demos.savedAnswer(&roomRequest{lang: "en", scenes: []room.Scene{{Lesson: "w"}}}, demo)
		if saved == nil || saved.Lesson != "w" || saved.Question != "live-demo-"+name {
			t.Errorf("a vote on %s is saved as %+v", name, saved)
		}
	}
}

func TestTalksOfOneLessonKeepTheirTitlesAndNotes(t *testing.T) {
	s := newTalkRooms(t)
	for id, note := range map[string]string{"lecture": "Go slowly.", "revision": "Go quickly."} {
		code, key := s.open(url.Values{"talk": {id}})
		page := readBody(t, s.do("GET", "/en/room/"+code+"/drive", nil, key))
		if !strings.Contains(page, "<h2>Our "+id+"</h2>") || !strings.Contains(page, note) || strings.Count(page, "<p>Go ") != 1 {
			t.Errorf("%s lacks its title or its note, or has the other talk's note", id)
		}
	}
}

func TestABallotIsComputedOnce(t *testing.T) {
	c := roundsContent(t, sitetest.OwnRounds)
	l, _ := c.course.Lesson("en", "game")
	x, _ := l.Challenge("crash-it")
	for range 2 {
		if q, err := c.ballots.Question(t.Context(), x); err != nil || q == nil {
			t.Fatalf("the ballot is %v: %v", q, err)
		}
		c.stage = nil // it plays the runs
	}
}

func TestTalksKnowARoomsLimit(t *testing.T) {
	if talks.MaxScenes != room.MaxScenes {
		t.Errorf("a talk may have %d scenes, but a room holds %d", talks.MaxScenes, room.MaxScenes)
	}
}
