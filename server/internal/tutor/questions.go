package tutor

import (
	"fmt"
	"io/fs"
	"strings"

	"github.com/goccy/go-yaml"

	"lockstep/lessons"
	"lockstep/server/lesson"
)

// builtInQuestions returns the questions that the built-in sections answer in a language, by the
// sections' URLs.
func builtInQuestions(lang string) map[string][]string {
	var listed map[string][]string
	text, err := fs.ReadFile(lessons.FS, "questions/"+lang+".yaml")
	if err == nil {
		err = yaml.Unmarshal(text, &listed)
	}
	if err != nil {
		panic(fmt.Sprintf("tutor: %v", err)) // the files are embedded, and the tests read them
	}
	questions := make(map[string][]string, len(listed))
	for section, texts := range listed {
		if !strings.HasPrefix(section, lesson.CheatSheetPage) && !strings.HasPrefix(section, "libraries#") {
			section = "lesson/" + section
		}
		questions[section] = texts
	}
	return questions
}

// A question is one way of asking for a document.
type question struct{ url string }

func (x *languageIndex) addQuestion(url, text string) {
	q := &question{url}
	for _, term := range distinct(x.terms(text)) {
		x.questions[term] = append(x.questions[term], q)
	}
}

// resemblance returns, by URL, the largest share of a query's weight that one question of the
// document matches. Words that are scattered over several questions count for less than this.
func resemblance(query []keyword) map[string]float64 {
	matched, total := map[*question]float64{}, 0.0
	for _, k := range query {
		total += k.weight
		for q, factor := range k.questions {
			matched[q] += k.weight * factor
		}
	}
	shares := map[string]float64{}
	for q, weight := range matched {
		shares[q.url] = max(shares[q.url], weight/total)
	}
	return shares
}
