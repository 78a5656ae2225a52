package tutor

import (
	"math"
	"slices"
	"strings"

	"lockstep/web/text/phrase"
)

const (
	translationWeight = 0.7 // the weight of a match in another language's version of a document
	synonymWeight     = 0.8
	compoundWeight    = 2 // a whole name outweighs its parts

	// A word's weight grows with its rarity, and with the evidence that some lesson is about it.
	rarityExponent = 0.8
	baseFocus      = 0.4

	siteWordWeight   = 0.6
	siteWordEvidence = 0.4 // "lock" still tells a lesson on locks from one on caches

	minTypoSimilarity = 0.5
)

// keyword is a word of a question and the documents that it matches.
type keyword struct {
	word    string
	terms   []string // the stems of the word and its synonyms, in every language
	weight  float64
	rarity  float64            // its inverse document frequency
	matches map[string]float64 // strength by URL
	pages   map[string]float64 // the evidence that each page is about it
	focus   float64            // the strongest such evidence
	topic   bool               // it occurs in a title

	questions map[*question]float64 // the questions that have it, and how much each match counts
}

// isTopic reports whether a title or a listed question has the word.
func (k keyword) isTopic() bool { return k.topic || len(k.questions) > 0 }

// keywords returns the distinct words of text that carry its meaning, sorted.
func (x *Index) keywords(text string) []string { return distinct(keywords(text, x.documentCount)) }

// documentCount returns the highest number of documents, in any one language, that have a word or
// one of its synonyms.
func (x *Index) documentCount(word string) int {
	count := 0
	for _, form := range withSynonyms(word) {
		for _, index := range x.languages {
			count = max(count, len(index.postings[index.stem(form)]))
		}
	}
	return count
}

// withSynonyms returns word, followed by its group of synonyms.
func withSynonyms(word string) []string {
	return append([]string{word}, synonyms[analyzer{}.stem(word)]...)
}

// parse returns the keywords of a question.
func (x *Index) parse(lang, question string) []keyword {
	wholeNames := compounds(question)
	commands := capitalized(question)

	var query []keyword
	for _, word := range x.keywords(question) {
		k := x.lookUp(lang, word)
		switch {
		case slices.Contains(commands, word) && x.names.onlyOrdinary(word) && !k.isTopic():
			// A command such as WATCH must not match the verb, so it counts as an unknown word.
			k = keyword{word: word, weight: x.lookUp(lang, "").weight}
		case len(k.matches) == 0 && isChatAbbreviation(word):
			continue
		case len(k.matches) == 0:
			k = x.lookUp(lang, x.respell(word))
		}

		if slices.Contains(wholeNames, word) {
			k.weight *= compoundWeight
		}
		query = append(query, k)
	}
	return query
}

// isChatAbbreviation reports whether an unknown word has only consonants. That is how Malay chat
// writes its most common words, such as yg for yang.
func isChatAbbreviation(word string) bool { return strings.Trim(word, "bcdfghjklmnpqrstvwxyz") == "" }

// respell returns the word of the listed questions that word is probably a typo for, or else word.
func (x *Index) respell(word string) string {
	similarity := x.words.similar(word)
	for _, known := range bestFirst(similarity) {
		sameShape := known[0] == word[0] && max(len(known)-len(word), len(word)-len(known)) <= 1
		if sameShape && similarity[known] >= minTypoSimilarity {
			return known
		}
	}
	return word
}

// lookUp finds a word and its synonyms in every language, and weighs it for a reader of lang.
func (x *Index) lookUp(lang, word string) keyword {
	own := x.languages[lang]
	k := keyword{word: word, matches: map[string]float64{}, questions: map[*question]float64{}}
	usesByPage := map[string]float64{}
	uses := 0.0
	for _, v := range x.variants(lang, word) {
		if !slices.Contains(k.terms, v.term) {
			k.terms = append(k.terms, v.term)
		}
		k.topic = k.topic || v.index.topics[v.term]

		for page, n := range v.index.pages.uses[v.term] {
			usesByPage[page] += v.factor * n
			uses += v.factor * n
		}
		for _, q := range v.index.questions[v.term] {
			k.questions[q] = max(k.questions[q], v.factor)
		}
		for _, p := range v.index.postings[v.term] {
			if d := own.documents[p.url]; d != nil {
				k.matches[p.url] = max(k.matches[p.url], v.factor*p.strength*d.weight)
			}
		}
	}

	padding := wordPadding
	if x.names.isName(word) {
		padding = namePadding
	}
	k.pages, k.focus = own.pages.evidence(usesByPage, uses, padding)
	k.rarity = own.rarity(len(k.matches))
	k.weight = math.Pow(k.rarity, rarityExponent) * (baseFocus + k.focus)

	if siteWords.MatchString(word) {
		k.discountAsSiteWord()
	}
	return k
}

// A variant is a term that stands for a word in one language's index.
type variant struct {
	index  *languageIndex
	term   string
	factor float64 // scales its matches; below 1 for a synonym or another language
}

// variants returns the distinct stems of a word and its synonyms in each language.
func (x *Index) variants(lang, word string) []variant {
	forms := withSynonyms(word)

	var variants []variant
	for _, other := range phrase.Languages {
		index := x.languages[other]
		var seen []string
		for i, form := range forms {
			term := index.stem(form)
			if slices.Contains(seen, term) {
				continue
			}
			seen = append(seen, term)

			factor := 1.0
			if other != lang {
				factor *= translationWeight
			}
			if i > 0 {
				factor *= synonymWeight
			}
			variants = append(variants, variant{index: index, term: term, factor: factor})
		}
	}
	return variants
}

// discountAsSiteWord lowers the influence of a word such as "redis"; see siteWords.
func (k *keyword) discountAsSiteWord() {
	k.weight = siteWordWeight
	k.rarity = siteWordWeight
	k.focus = 0
	for url, strength := range k.matches {
		k.matches[url] = min(strength, 1) // cancels the bonus for a title
	}
	for page := range k.pages {
		k.pages[page] *= siteWordEvidence
	}
}
