package tutor

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strconv"

	"lockstep/server/course/glossary"
	"lockstep/server/course/lesson"
	"lockstep/web/text/phrase"
)

const (
	maxHits        = 5
	maxHitsPerPage = 2
	maxNearest     = 3

	// A result must match this share of the question's weight. The bar is lower if the
	// question is evidently about the course.
	minCoverage        = 0.7
	minCoverageOnTopic = 0.25

	minRelativeScore = 0.45 // the minimum score, as a fraction of the best result's

	exactLikeness = 0.999 // the likeness of two questions that have the same keywords, less rounding
)

// Hit is a search result.
type Hit struct {
	Title   string `json:"title"`
	Source  string `json:"source"`
	Excerpt string `json:"excerpt"`
	URL     string `json:"url"` // relative to /LANG/
	Lang    string `json:"lang"`
	Locator string `json:"locator,omitempty"` // a text fragment that leads to the excerpt, if that is a table's row
}

// Search answers a typed question with the best passages in lang. It only matches words, so it
// cannot know what the course lacks, and never says so.
func (x *Index) Search(lang string, r Request) Answer {
	query := x.parse(lang, r.Question)
	urls, nearest := x.rank(lang, r, query)
	hits := x.hits(lang, urls, query, r)

	say := x.phrases[lang]
	current := x.currentSection(lang, r)
	if figureWords.MatchString(r.Question) && current != "" {
		return Answer{Title: say.Say("ask.search.figure"), Note: say.Say("ask.search.figure.advice"), Hits: hits, Inexact: true}
	}

	vague := len(query) > 0 && x.isVague(r.Question, query)
	if vague && current != "" {
		section := x.hits(lang, []string{current}, query, r)
		return Answer{Title: say.Say("ask.search.section"), Hits: section, Nearest: true, Inexact: true}
	}
	if len(hits) == 0 {
		return Answer{Title: say.Say("ask.search.advice"), Nearest: vague, Inexact: true}
	}

	return Answer{
		Title:   say.Say("ask.search.found", "n", strconv.Itoa(len(hits))),
		Hits:    hits,
		Nearest: nearest || vague,
		Inexact: resemblance(query, r.Question)[hits[0].URL] < exactLikeness,
	}
}

// firstN returns at most n elements from the start of list.
func firstN[T any](list []T, n int) []T { return list[:min(len(list), n)] }

// hits describes and quotes the documents with the given URLs.
func (x *Index) hits(lang string, urls []string, query []keyword, r Request) []Hit {
	say := x.phrases[lang]
	var hits []Hit
	for _, url := range urls {
		d := x.languages[lang].documents[url]
		quote := x.excerpt(d, query, r)
		excerpt := quote.text
		if excerpt != "" && slices.ContainsFunc(hits, func(h Hit) bool { return h.Excerpt == excerpt }) {
			continue // several sections can quote one summary
		}
		if excerpt == "" && len(d.passages()) > 0 {
			excerpt = say.Say("ask.search.unquoted")
		}
		hit := Hit{Title: d.title, Source: d.source, Excerpt: excerpt, URL: url, Locator: quote.first.locator, Lang: d.lang}
		if d.source == d.title && url != lesson.CheatSheetPage {
			hit.Source = say.Say("ask.source.lesson")
		}
		hits = append(hits, hit)
	}
	return hits
}

// bestFirst returns the keys of scores from the highest score down, and equal ones in alphabetical order.
func bestFirst(scores map[string]float64) []string {
	return slices.SortedFunc(maps.Keys(scores), func(a, b string) int {
		return cmp.Or(cmp.Compare(scores[b], scores[a]), cmp.Compare(a, b))
	})
}

// rank returns the URLs of the relevant documents, best first. If there is none, it returns the
// nearest ones instead, and true.
func (x *Index) rank(lang string, r Request, query []keyword) (urls []string, nearest bool) {
	scores := x.score(lang, r, query)
	all := bestFirst(scores)
	text := normalize(r.Question)

	urls = x.relevant(text, query, all)
	if len(urls) > 0 {
		minScore := minRelativeScore * scores[urls[0]]
		definition := x.definition(text)
		urls = slices.DeleteFunc(urls, func(url string) bool { return url != definition && scores[url] < minScore })
		if slices.Contains(urls, definition) {
			urls = withFirst(definition, urls)
		}
		urls = x.withEveryProduct(query, urls, all)
	}

	current := x.currentSection(lang, r)
	if figureWords.MatchString(r.Question) {
		urls = withFirst(current, urls)
	}

	switch {
	case len(urls) > 0:
		return firstN(urls, maxHits), false
	case len(all) > 0:
		return firstN(all, maxNearest), true
	}
	return withFirst(current, nil), true
}

// relevant returns those of the ranked URLs that cover enough of the query, up to maxHitsPerPage
// from each page. text is the normalized question.
func (x *Index) relevant(text string, query []keyword, ranked []string) []string {
	measure, needed := byRarity, minCoverage
	if x.onTopic(text, query) {
		measure, needed = byWeight, minCoverageOnTopic
	}
	coverage := coverageOf(query, measure)

	var urls []string
	perPage := map[string]int{}
	for _, url := range ranked {
		if coverage[url] >= needed && perPage[pageOf(url)] < maxHitsPerPage {
			urls = append(urls, url)
			perPage[pageOf(url)]++
		}
	}
	return urls
}

// withEveryProduct adds the best of all documents on each product that the query names and the
// leading results do not. A comparison has several subjects, and one of them can fill the list.
func (x *Index) withEveryProduct(query []keyword, urls, all []string) []string {
	for _, k := range query {
		if x.names[k.word].product <= 0 || siteWords.MatchString(k.word) {
			continue
		}
		discusses := func(url string) bool { return k.matches[url] > codeStrength }
		best := slices.IndexFunc(all, discusses)
		if best < 0 || slices.ContainsFunc(firstN(urls, maxRelated), discusses) {
			continue
		}

		urls = slices.DeleteFunc(urls, func(url string) bool { return url == all[best] })
		urls = slices.Insert(urls, min(len(urls), maxRelated-1), all[best])
	}
	return urls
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
		link := (&url.URL{Path: "lesson/" + r.Lesson, Fragment: id}).String()
		if x.languages[lang].documents[link] != nil {
			return link
		}
	}
	return ""
}

// onTopic reports whether a question uses the course's terminology, or mostly words from its titles.
func (x *Index) onTopic(text string, query []keyword) bool {
	balance := 0 // an unknown word cancels two words from titles
	for _, k := range query {
		if k.topic {
			balance++
		} else if len(k.matches) == 0 {
			balance -= 2
		}
	}
	return balance > 0 || x.hasTerm(text)
}

// hasTerm reports whether normalized text uses the course's terminology.
func (x *Index) hasTerm(text string) bool {
	return subject.MatchString(text) || len(x.termsIn(text)) > 0
}

// termsIn finds the glossary's terms in text, in every language.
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
		if !hasKeywords(text[:use.From] + " " + text[use.To:]) {
			return "glossary#" + use.ID
		}
	}
	return ""
}
