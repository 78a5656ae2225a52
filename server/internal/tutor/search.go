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

	questionBonus      = 2.5  // for a document with a question that has all the words of the query
	spellingBonus      = 2.0  // for a document with a question that has the same n-grams as the query
	currentLessonGain  = 1.75 // scales the scores in the lesson that the learner is reading
	currentSectionGain = 1.2  // and again in the section on screen

	// A word that is far rarer than the rest, such as a product's name, has most of the question's
	// weight. The score of a document that lacks it is scaled down.
	decisiveShare       = 0.6
	withoutDecisiveWord = 0.5

	minSimilarity = 0.2 // from which n-grams alone make a document one of the nearest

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

// Search answers a typed question with the best passages in lang.
func (x *Index) Search(lang string, r Request) Answer {
	query := x.parse(lang, r.Question)
	say := x.phrases[lang]
	urls, nearest := x.rank(lang, r, query)
	hits := x.hits(lang, urls, query, r)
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

// hits describes and quotes the documents with the given URLs.
func (x *Index) hits(lang string, urls []string, query []keyword, r Request) []Hit {
	say := x.phrases[lang]
	var hits []Hit
	for _, url := range urls {
		d := x.languages[lang].documents[url]
		excerpt := x.excerpt(d, query, r)
		if excerpt != "" && slices.ContainsFunc(hits, func(h Hit) bool { return h.Excerpt == excerpt }) {
			continue // several sections can quote one summary
		}
		if excerpt == "" && len(d.passages()) > 0 {
			excerpt = say.Say("ask.search.unquoted")
		}
		hit := Hit{Title: d.title, Source: d.source, Excerpt: excerpt, URL: url, Lang: d.lang}
		if d.source == d.title && url != lesson.CheatSheetPage {
			hit.Source = say.Say("ask.source.lesson")
		}
		hits = append(hits, hit)
	}
	return hits
}

// score rates the documents by URL. It also returns the share of the query that each one matches.
func (x *Index) score(lang string, r Request, query []keyword) (scores, coverage map[string]float64) {
	scores, coverage = map[string]float64{}, map[string]float64{}
	total := 0.0
	var rarest keyword // a section without this word is not preferred, even in the current lesson
	for _, k := range query {
		total += k.weight
		if len(k.matches) > 0 && k.weight > rarest.weight {
			rarest = k
		}
	}
	for _, k := range query {
		for url, strength := range k.matches {
			scores[url] += k.weight / total * strength
			coverage[url] += k.weight / total
		}
	}
	documents := x.languages[lang].documents
	for url, similarity := range x.questions.similar(r.Question) {
		if d := documents[url]; d != nil && (scores[url] > 0 || similarity >= minSimilarity) {
			scores[url] += spellingBonus * similarity * similarity * min(d.weight*d.weight, 1)
		}
	}
	decisive := rarest.weight > decisiveShare*total
	shares, current := resemblance(query), x.currentSection(lang, r)
	for url := range scores {
		scores[url] += questionBonus * shares[url] * shares[url]
		if decisive && rarest.matches[url] == 0 {
			scores[url] *= withoutDecisiveWord
		}
		if page, _, _ := strings.Cut(url, "#"); page == "lesson/"+r.Lesson && rarest.matches[url] > 0 {
			scores[url] *= currentLessonGain
			if url == current && r.Section != "" {
				scores[url] *= currentSectionGain
			}
		}
	}
	return scores, coverage
}

func bestFirst(scores map[string]float64) []string {
	return slices.SortedFunc(maps.Keys(scores), func(a, b string) int { return cmp.Or(cmp.Compare(scores[b], scores[a]), cmp.Compare(a, b)) })
}

// rank returns the URLs of the relevant documents, best first. If there is none, it returns the
// nearest ones instead, and true.
func (x *Index) rank(lang string, r Request, query []keyword) (urls []string, nearest bool) {
	scores, coverage := x.score(lang, r, query)
	all := bestFirst(scores)
	text, needed := strings.Join(split(r.Question), " "), minCoverage
	if x.onTopic(text, query) {
		needed = minCoverageOnTopic
	}
	urls = slices.DeleteFunc(slices.Clone(all), func(url string) bool { return coverage[url] < needed })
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
	return balance > 0 || x.hasTerm(text)
}

// namesTopic reports whether a question makes sense without the screen: it names no client, and
// has one of the course's terms or enough words to describe a problem of its own.
func (x *Index) namesTopic(question string) bool {
	const enoughWords = 4
	words := keywords(question, func(string) bool { return false })
	return !clientName.MatchString(question) && (len(words) >= enoughWords || x.hasTerm(strings.Join(split(question), " ")))
}

func (x *Index) hasTerm(text string) bool {
	return subject.MatchString(text) || len(x.termsIn(text)) > 0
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
	if howOrWhy.MatchString(text) {
		return ""
	}
	for _, use := range x.termsIn(text) {
		if len(keywords(text[:use.From]+" "+text[use.To:], func(string) bool { return false })) == 0 {
			return "glossary#" + use.ID
		}
	}
	return ""
}
