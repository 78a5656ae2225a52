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
func (x *Index) excerpt(d *document, query []keyword, r Request) string {
	if strings.HasPrefix(d.follows, r.Lesson+"/") && !slices.Contains(r.Answered, d.follows) {
		return ""
	}
	index := x.languages[d.lang]
	best, bestScore := "", -1.0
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
			for _, k := range query {
				if k.matches[d.url] > 0 && slices.ContainsFunc(k.forms, func(form string) bool { return slices.Contains(terms, index.stem(form)) }) {
					score += k.weight
				}
			}
			if score > bestScore {
				best, bestScore = text, score
			}
		}
	}
	return truncate(strings.TrimSpace(best), excerptSize)
}
