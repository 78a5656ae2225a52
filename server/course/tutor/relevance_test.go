package tutor

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/web/text/phrase"
)

type labelledQuestion struct {
	lang, text string
	want       *regexp.Regexp // nil if the question is unrelated to the course
}

func readQuestions(name string) []labelledQuestion {
	var all []labelledQuestion
	for line := range strings.Lines(string(must(os.ReadFile("testdata/" + name)))) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		fields := strings.Split(strings.TrimSpace(line), " | ")
		q := labelledQuestion{lang: fields[0], text: fields[1]}
		if fields[2] != "-" {
			q.want = regexp.MustCompile(strings.ReplaceAll(fields[2], " ", "|"))
		}
		all = append(all, q)
	}
	return all
}

func (q labelledQuestion) topThree() (urls []string, correct bool) {
	answer := builtInIndex().Search(q.lang, Request{Question: q.text})
	hits := answer.Hits
	for _, hit := range hits[:min(len(hits), 3)] {
		urls = append(urls, hit.URL)
	}
	if q.want == nil {
		return urls, answer.Inexact
	}
	return urls, slices.ContainsFunc(urls, q.want.MatchString)
}

func (q labelledQuestion) answeredFirst() (urls []string, correct bool) {
	urls, _ = q.topThree()
	return urls, len(urls) > 0 && q.want.MatchString(urls[0])
}

func TestHeldOutEverydayQuestions(t *testing.T) { requireAnswers(t, "everyday-held-out.txt", 8) }

func TestBlindQuestions(t *testing.T) { requireAnswers(t, "blind.txt", 10) }

// requireAnswers fails unless so many of every 12 questions have an answer in the top three.
func requireAnswers(t *testing.T, file string, ofTwelve int) {
	questions := readQuestions(file)
	first, topThree := 0, 0
	for _, q := range questions {
		if _, correct := q.answeredFirst(); correct {
			first++
		}
		if _, correct := q.topThree(); correct {
			topThree++
		}
	}
	t.Logf("of %d: first %d, top three %d", len(questions), first, topThree)
	if 12*topThree < ofTwelve*len(questions) {
		t.Errorf("fewer than %d in 12 questions are answered", ofTwelve)
	}
}

// TestHeldOutQuestions logs only totals, so that nobody tunes the search on these questions.
func TestHeldOutQuestions(t *testing.T) {
	for _, lang := range phrase.Languages {
		var related, unrelated struct{ correct, total int }
		for _, q := range readQuestions("held-out.txt") {
			if q.lang != lang {
				continue
			}
			tally := &related
			if q.want == nil {
				tally = &unrelated
			}
			tally.total++
			if _, correct := q.topThree(); correct {
				tally.correct++
			}
		}
		t.Logf("%s: top three %d/%d; unrelated and inexact %d/%d", lang, related.correct, related.total, unrelated.correct, unrelated.total)
		if 3*related.correct < 2*related.total {
			t.Errorf("%s: fewer than two thirds of the questions are answered", lang)
		}
	}
}

func BenchmarkNewIndex(b *testing.B) {
	content := builtIn()
	builtInIndex() // parses the lessons, which happens only once
	for b.Loop() {
		NewIndex(content)
	}
}

func BenchmarkSearch(b *testing.B) {
	index := builtInIndex()
	for b.Loop() {
		index.Search("en", Request{Question: "why do I need a Lua script to unlock"})
	}
}
