package tutor

import (
	"regexp"
	"slices"
	"strings"
)

// excerptSize is in bytes, so a Chinese excerpt has fewer, wider characters.
const excerptSize = 280

var sentencePattern = regexp.MustCompile(`.+?(?:[.?!] |[。？！]|$)`)

// excerpt returns the consecutive sentences of d that match the query best, and the
// earliest of equally good ones. It never quotes what follows an unanswered prediction.
//
// A table row must match a word that the section's title and questions lack. Otherwise the learner
// asks about the whole table, and the prose around it has the recommendation.
func (x *Index) excerpt(d *document, query []keyword, r Request) string {
	if strings.HasPrefix(d.follows, r.Lesson+"/") && !slices.Contains(r.Answered, d.follows) {
		return ""
	}
	index := x.languages[d.lang]
	best, bestScore := "", -1.0
	topic := index.terms(d.title + " " + strings.Join(d.questions, " "))
	occurs := func(k keyword, terms []string) bool {
		return k.matches[d.url] > 0 && slices.ContainsFunc(k.forms, func(form string) bool { return slices.Contains(terms, index.stem(form)) })
	}
	for _, p := range d.paragraphs {
		if !p.visible(r.Answered) {
			continue
		}
		sentences := sentencePattern.FindAllString(p.text, -1)
		for i, text := range sentences {
			for _, next := range sentences[i+1:] {
				if len(text)+len(next) > excerptSize {
					break
				}
				text += next
			}
			terms := index.terms(text)
			score := float64(min(len(text), excerptSize/3)) / excerptSize // prose beats a short label
			specific := false
			for _, k := range query {
				if occurs(k, terms) {
					score += k.weight
					specific = specific || !occurs(k, topic)
				}
			}
			if p.step || p.row && !specific {
				score = -0.5 // still better than nothing
			}
			if score > bestScore {
				best, bestScore = text, score
			}
		}
	}
	return truncate(strings.TrimSpace(best), excerptSize)
}
