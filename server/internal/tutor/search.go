package tutor

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"lockstep/server/glossary"
	"lockstep/server/lesson"
	"lockstep/web/phrase"
)

const (
	maxHits    = 5
	maxNearest = 3

	translationWeight = 0.7 // the weight of a match in another language's version of a document
	synonymWeight     = 0.8

	questionBonus     = 2.5 // for a document with a question that has all the words of the query
	currentLessonGain = 1.6 // scales the scores in the lesson that the learner is reading

	// A result must match this share of the question's weight. The bar is lower if the
	// question is evidently about the course.
	minCoverage        = 0.7
	minCoverageOnTopic = 0.25

	minRelativeScore = 0.45 // the minimum score, as a fraction of the best result's
)

// Hit is a search result.
type Hit struct {
	Title   string `json:"title"`
	Source  string `json:"source"`
	Excerpt string `json:"excerpt"`
	URL     string `json:"url"` // relative to /LANG/
	Lang    string `json:"lang"`
}

// keyword is a word of a question and the documents that it matches.
type keyword struct {
	forms   []string // the word, then its synonyms
	weight  float64
	matches map[string]float64 // strength by URL
	topic   bool               // it occurs in a title

	questions map[*question]float64 // the questions that have it, and how much each match counts
}

// Search answers a typed question with the best passages in lang.
func (x *Index) Search(lang string, r Request) Answer {
	words := keywords(r.Question, func(word string) bool { return len(x.lookUp(lang, word).matches) > 0 })
	slices.Sort(words)
	var query []keyword
	for _, word := range slices.Compact(words) {
		query = append(query, x.lookUp(lang, word))
	}
	say := x.phrases[lang]
	urls, nearest := x.rank(lang, r, query)
	var hits []Hit
	for _, url := range urls {
		d := x.languages[lang].documents[url]
		excerpt := x.excerpt(d, query, r)
		if excerpt == "" && len(d.paragraphs) > 0 {
			excerpt = say.Say("ask.search.unquoted")
		}
		hit := Hit{Title: d.title, Source: d.source, Excerpt: excerpt, URL: url, Lang: d.lang}
		if d.source == d.title && url != lesson.CheatSheetPage {
			hit.Source = say.Say("ask.source.lesson")
		}
		hits = append(hits, hit)
	}
	switch {
	case len(hits) == 0:
		return Answer{Title: say.Say("ask.search.none"), Note: say.Say("ask.search.none.advice")}
	case nearest:
		return Answer{Title: say.Say("ask.search.nearest"), Note: say.Say("ask.search.none.advice"), Hits: hits, Nearest: true}
	case figureWords.MatchString(r.Question) && urls[0] == x.currentSection(lang, r):
		return Answer{Title: say.Say("ask.search.figure"), Note: say.Say("ask.search.figure.advice"), Hits: hits}
	}
	return Answer{Title: say.Say("ask.search.found", "n", strconv.Itoa(len(hits))), Hits: hits}
}

func (x *Index) lookUp(lang, word string) keyword {
	k := keyword{forms: append([]string{word}, synonyms[analyzer{}.stem(word)]...), matches: map[string]float64{}, questions: map[*question]float64{}}
	own := x.languages[lang]
	for _, index := range x.languages {
		for i, form := range k.forms {
			term, factor := index.stem(form), 1.0
			if index != own {
				factor *= translationWeight
			}
			if i > 0 {
				factor *= synonymWeight
			}
			k.topic = k.topic || index.topics[term]
			for _, q := range index.questions[term] {
				k.questions[q] = max(k.questions[q], factor)
			}
			for url, strength := range index.postings[term] {
				if d := own.documents[url]; d != nil {
					k.matches[url] = max(k.matches[url], factor*strength*d.weight)
				}
			}
		}
	}
	k.weight = own.rarity(len(k.matches))
	return k
}

// rank returns the URLs of the relevant documents, best first. If there is none, it returns the
// nearest ones instead, and true.
func (x *Index) rank(lang string, r Request, query []keyword) (urls []string, nearest bool) {
	scores, covered, total := map[string]float64{}, map[string]float64{}, 0.0
	var rarest keyword // a section without this word is not preferred, even in the current lesson
	for _, k := range query {
		total += k.weight
		if len(k.matches) > 0 && k.weight > rarest.weight {
			rarest = k
		}
		for url, strength := range k.matches {
			scores[url] += k.weight * strength
			covered[url] += k.weight
		}
	}
	shares := resemblance(query)
	for url := range scores {
		scores[url] += questionBonus * total * shares[url] * shares[url]
		if page, _, _ := strings.Cut(url, "#"); page == "lesson/"+r.Lesson && rarest.matches[url] > 0 {
			scores[url] *= currentLessonGain
		}
	}
	all := slices.SortedFunc(maps.Keys(scores), func(a, b string) int { return cmp.Or(cmp.Compare(scores[b], scores[a]), cmp.Compare(a, b)) })

	text, needed := strings.Join(split(r.Question), " "), minCoverage
	if x.onTopic(text, query) {
		needed = minCoverageOnTopic
	}
	urls = slices.DeleteFunc(slices.Clone(all), func(url string) bool { return covered[url] < needed*total })
	if len(urls) > 0 {
		best, defined := scores[urls[0]], x.definition(text)
		urls = slices.DeleteFunc(urls, func(url string) bool { return url != defined && scores[url] < minRelativeScore*best })
		if slices.Contains(urls, defined) {
			urls = withFirst(defined, urls)
		}
	}
	current := x.currentSection(lang, r)
	if figureWords.MatchString(r.Question) {
		urls = withFirst(current, urls)
	}
	if len(urls) > 0 {
		return urls[:min(len(urls), maxHits)], false
	}
	if all = all[:min(len(all), maxNearest)]; len(all) == 0 {
		all = withFirst(current, nil)
	}
	return all, true
}

// withFirst moves or adds a URL to the front, unless it is empty.
func withFirst(first string, urls []string) []string {
	if first == "" {
		return urls
	}
	return append([]string{first}, slices.DeleteFunc(urls, func(url string) bool { return url == first })...)
}

// currentSection returns the URL of the section that the learner is reading, or else of its lesson,
// or "".
func (x *Index) currentSection(lang string, r Request) string {
	for _, id := range []string{r.Section, ""} {
		if link := (&url.URL{Path: "lesson/" + r.Lesson, Fragment: id}).String(); x.languages[lang].documents[link] != nil {
			return link
		}
	}
	return ""
}

// onTopic reports whether a question uses the course's terminology, or mostly words from its titles.
func (x *Index) onTopic(text string, query []keyword) bool {
	balance := 0
	for _, k := range query {
		if k.topic {
			balance++
		} else if len(k.matches) == 0 {
			balance -= 2
		}
	}
	return balance > 0 || subject.MatchString(text) || len(x.termsIn(text)) > 0
}

func (x *Index) termsIn(text string) []glossary.Use {
	var uses []glossary.Use
	for _, lang := range phrase.Languages {
		uses = append(uses, x.glossary.Uses(lang, text)...)
	}
	return uses
}

// definition returns the URL of the glossary term that is the question's only subject, if any.
func (x *Index) definition(text string) string {
	for _, use := range x.termsIn(text) {
		if len(keywords(text[:use.From]+" "+text[use.To:], func(string) bool { return false })) == 0 {
			return "glossary#" + use.ID
		}
	}
	return ""
}
