package tutor

import (
	"strings"
	"testing"

	"lockstep/sim/run"
	"lockstep/web/text/verdict"
)

func TestAnswerStartsWithTheFailedRun(t *testing.T) {
	events := play(t, "paused-writer")
	cause, failure := verdict.Judge(phrases()["en"], events).Why, decisive(events).Seq
	for _, c := range []struct {
		name      string
		request   Request
		explained bool
	}{
		{"failed verdict", Request{Failed: true, Event: new(3)}, true},
		{"scene played to its failure", Request{InView: true, Event: &failure}, true},
		{"scene not played so far", Request{InView: true, Event: new(failure - 1)}, false},
		{"scene scrolled away", Request{Event: &failure}, false},
	} {
		r := c.request
		r.Question = "why was the update lost"
		answer := builtInIndex().Answer(r, &Context{Lang: "en", Run: &run.Run{Scenario: "paused-writer"}, Events: events, Selected: must(r.Select(events))})
		if explained := answer.Note == cause && len(answer.Steps) > 0; explained != c.explained || explained && !strings.HasPrefix(answer.Hits[0].URL, "lesson/fencing") {
			t.Errorf("%s: got %+v", c.name, answer)
		}
	}
}

func TestAnswerStartsWithTheFailedCheck(t *testing.T) {
	check := &Check{Actual: "A deleted B’s key on n1.", Cause: "A’s lock had expired, and its DEL does not compare the token.", Line: 2}
	for question, firstHit := range map[string]string{
		"how do i fix my code": "releas", "我的代码哪里错了": "releas",
		"give me a hint": "releas", "bagi petunjuk": "releas", "给点提示": "releas",
		"i'm stuck": "releas", "why does check 2 fail": "releas", "why did B lose the lock": "releas",
		"what is a fencing token": "glossary#fencing-token",
	} {
		r := Request{Question: question, Lesson: "releasing-safely", Check: check}
		answer := builtInIndex().Answer(r, &Context{Lang: "en", Code: "await work();\nawait redis.del(key);", Check: check})
		if answer.Title != check.Actual || answer.Source != "Line 2: await redis.del(key);" || !strings.Contains(answer.Hits[0].URL, firstHit) {
			t.Errorf("%q: got %+v", question, answer)
		}
	}
}

func TestQuestionsAboutTheScreenGetNoMatches(t *testing.T) {
	for _, c := range []struct {
		lang, task, question string
		searched             bool
	}{
		{"en", "", "why did I lose?", true},
		{"ms", "Jual satu item dua kali.", "kenapa saya kalah?", false},
		{"zh", "让一件商品卖出两次。", "为什么这样就成功了？", false},
		{"en", "Make one item sell twice.", "why did I lose? what should I do instead?", false},
		{"en", "Who gets the lock?", "just tell me the answer", false},
		{"en", "Pick a card that keeps the stock correct.", "which card should I pick?", false},
		{"en", "Pick a card that keeps the stock correct.", "what is a watchdog?", true},
		{"en", "Pick a card that keeps the stock correct.", "How do I implement a distributed lock in Redis?", true},
	} {
		page := &Context{Lang: c.lang}
		if c.task != "" {
			page.Task = &Task{Kind: Challenge, Open: true, Text: c.task}
		}
		answer := builtInIndex().Answer(Request{Question: c.question}, page)
		if searched := len(answer.Hits) > 0; searched != c.searched || !searched && answer.Title != c.task {
			t.Errorf("%+v: got %+v", c, answer)
		}
	}
}

func TestAQuestionAboutTheTextGetsItsTerms(t *testing.T) {
	events := play(t, "paused-writer")
	for _, c := range []struct {
		lang, reading, question string
		aboutText               bool
	}{
		{"en", "The watchdog renews the TTL.", "what does this paragraph mean?", true},
		{"ms", "Pengawas memperbaharui TTL.", "apa maksud perenggan ini?", true},
		{"zh", "看门狗会重置 TTL。", "这段话是什么意思？", true},
		{"en", "The watchdog renews the TTL.", "what is A doing here?", false},
		{"en", "", "what does this mean?", false},
	} {
		r := Request{Question: c.question, Lesson: "the-watchdog", Section: "a-bound", Reading: c.reading, InView: true, Event: new(5)}
		answer := builtInIndex().Answer(r, &Context{Lang: c.lang, Run: &run.Run{Scenario: "paused-writer"}, Events: events, Selected: must(r.Select(events))})
		definesTerm := len(answer.Hits) > 0 && answer.Hits[0].URL == "glossary#watchdog" && answer.Hits[0].Excerpt != ""
		if explainsEvent := len(answer.Steps) > 0; definesTerm != c.aboutText || explainsEvent == c.aboutText {
			t.Errorf("%q: got %+v", c.question, answer)
		}
	}
}

func TestEveryScenarioHasASetup(t *testing.T) {
	for lang, say := range phrases() {
		for _, name := range library().Names() {
			text := strings.Join(describeSetup(say, library(), &run.Run{Scenario: name}, true), "\n")
			if strings.Contains(text, "ask.setup") || strings.Contains(text, "play.param") || text == "" && !library().HasTraffic(&run.Run{Scenario: name}) {
				t.Errorf("%s in %s: %q", name, lang, text)
			}
		}
	}
}
