package tutor

import (
	"math"
	"slices"
	"strings"
	"sync"
	"unicode"

	"lockstep/server/glossary"
	"lockstep/web/phrase"
)

// BM25 parameters, and the bonus for a term in a title.
const (
	saturation   = 1.2
	lengthImpact = 0.5
	titleBonus   = 1.0
)

// codeStrength is the strength of a term that a document has only in its code.
const codeStrength = 0.5

// Index searches the course in every language. It is safe for concurrent use.
type Index struct {
	glossary  *glossary.Glossary
	phrases   map[string]phrase.Catalog
	languages map[string]*languageIndex

	questions *ngramIndex // the titles and listed questions of all languages, labelled with their URLs
	words     *ngramIndex // their words

	names names

	scenarioPages map[string][]string // the lessons that play each scenario
}

type languageIndex struct {
	analyzer
	documents map[string]*document          // by URL
	postings  map[string]map[string]float64 // by term and URL: the strength of the match
	questions map[string][]*question        // by term
	topics    map[string]bool               // terms that occur in titles
	pages     pageCounts
}

// NewIndex analyzes all content, which is slow enough to defer until the first question.
func NewIndex(c Content) *Index {
	x := &Index{glossary: c.Glossary, phrases: c.Phrases, scenarioPages: c.scenarioPages(), languages: map[string]*languageIndex{}}
	var questions, words []labelledText
	var vocabulary []string
	for _, lang := range phrase.Languages {
		documents := c.documents(lang)
		x.languages[lang] = newLanguageIndex(lang, documents)
		if lang == phrase.Languages[0] {
			x.names = findNames(documents)
		}
		for _, d := range documents {
			d.products = x.names.products(d.title)
			d.align(x.languages[phrase.Languages[0]].documents[d.url])
			for _, text := range append([]string{d.title}, d.questions...) {
				x.addQuestion(lang, d.url, text)
				questions, vocabulary = append(questions, labelledText{d.url, text}), append(vocabulary, split(text)...)
			}
		}
	}
	for _, word := range slices.DeleteFunc(distinct(vocabulary), isChinese) {
		words = append(words, labelledText{word, word})
	}
	x.questions, x.words = newNgramIndex(questions), newNgramIndex(words)
	return x
}

func newLanguageIndex(lang string, documents []*document) *languageIndex {
	x := &languageIndex{documents: map[string]*document{}, postings: map[string]map[string]float64{}, questions: map[string][]*question{}, topics: map[string]bool{}}
	x.pages = pageCounts{uses: map[string]map[string]float64{}, sizes: map[string]float64{}}
	if lang == "ms" {
		x.malay = malayStemmer{}
		for _, d := range documents {
			x.malay.learn(d.text())
		}
	}
	bodies, total := make([][]string, len(documents)), 1
	for i, d := range documents {
		bodies[i] = x.terms(d.text())
		total += len(bodies[i])
	}
	for i, d := range documents {
		x.add(d, bodies[i], float64(len(bodies[i])*len(documents))/float64(total))
	}
	return x
}

func (x *languageIndex) add(d *document, body []string, relativeLength float64) {
	x.documents[d.url] = d
	d.topic = distinct(x.terms(d.title + " " + strings.Join(d.questions, " ")))
	for _, p := range d.paragraphs {
		d.wording += " " + strings.Join(split(p.text), " ") + " "
	}
	d.passages = sync.OnceValue(func() []passage { return x.passagesOf(d) })
	x.pages.add(pageOf(d.url), body, 1)
	x.pages.add(pageOf(d.url), x.terms(d.title+" "+strings.Join(d.questions, " ")), headingUses)
	if d.opening {
		x.pages.add(pageOf(d.url), x.terms(d.title+" "+d.about), lessonTitleUses)
	}
	strength := map[string]float64{}
	for _, term := range body {
		strength[term]++
	}
	for term, count := range strength {
		strength[term] = count * (saturation + 1) / (count + saturation*(1-lengthImpact+lengthImpact*relativeLength))
	}
	for _, term := range x.terms(strings.Join(distinct(strings.FieldsFunc(d.code, isSeparator)), " ")) {
		strength[term] = max(strength[term], codeStrength)
	}
	title := distinct(x.terms(d.title + " " + d.aliases))
	for _, term := range title {
		strength[term] += titleBonus * (1 + 1/float64(len(title))) // the shorter the title, the higher the bonus
		x.topics[term] = true
	}
	for term, s := range strength {
		if x.postings[term] == nil {
			x.postings[term] = map[string]float64{}
		}
		x.postings[term][d.url] = s
	}
}

func isSeparator(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }

func distinct(terms []string) []string { return slices.Compact(slices.Sorted(slices.Values(terms))) }

// rarity is the inverse document frequency of a word that occurs in n documents.
func (x *languageIndex) rarity(n int) float64 {
	return math.Log(1 + float64(len(x.documents))/float64(n+2))
}
