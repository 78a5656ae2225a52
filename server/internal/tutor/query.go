package tutor

import (
	"math"
	"slices"
	"strings"

	"lockstep/web/phrase"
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
	uses    float64            // how often the course has it
	topic   bool               // it occurs in a title

	questions map[*question]float64 // the questions that have it, and how much each match counts
}

// isTopic reports whether a title or a listed question has the word.
func (k keyword) isTopic() bool { return k.topic || len(k.questions) > 0 }

func (x *Index) keywords(text string) []string {
	return distinct(keywords(text, func(word string) (uses int) {
		for _, form := range append([]string{word}, synonyms[analyzer{}.stem(word)]...) {
			for _, index := range x.languages {
				uses = max(uses, len(index.postings[index.stem(form)]))
			}
		}
		return uses
	}))
}

// parse returns the keywords of a question.
func (x *Index) parse(lang, question string) []keyword {
	var query []keyword
	whole, commands := compounds(question), capitalized(question)
	for _, word := range x.keywords(question) {
		k := x.lookUp(lang, word)
		if slices.Contains(commands, word) && x.names.onlyOrdinary(word) && !k.isTopic() { // WATCH is not the verb
			k = keyword{word: word, weight: x.lookUp(lang, "").weight}
		} else if len(k.matches) == 0 {
			if isChatAbbreviation(word) {
				continue
			}
			k = x.lookUp(lang, x.respell(word))
		}
		if slices.Contains(whole, word) {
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

func (x *Index) lookUp(lang, word string) keyword {
	forms := append([]string{word}, synonyms[analyzer{}.stem(word)]...)
	k := keyword{word: word, matches: map[string]float64{}, questions: map[*question]float64{}}
	own := x.languages[lang]
	uses := map[string]float64{}
	for _, other := range phrase.Languages {
		index := x.languages[other]
		var counted []string
		for i, form := range forms {
			term, factor := index.stem(form), 1.0
			if slices.Contains(counted, term) {
				continue
			}
			counted = append(counted, term)
			if index != own {
				factor *= translationWeight
			}
			if i > 0 {
				factor *= synonymWeight
			}
			if !slices.Contains(k.terms, term) {
				k.terms = append(k.terms, term)
			}
			k.topic = k.topic || index.topics[term]
			for page, n := range index.pages.uses[term] {
				uses[page] += factor * n
				k.uses += factor * n
			}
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
	padding := wordPadding
	if x.names.isName(word) {
		padding = namePadding
	}
	k.pages, k.focus = own.pages.evidence(uses, k.uses, padding)
	k.rarity = own.rarity(len(k.matches))
	k.weight = math.Pow(k.rarity, rarityExponent) * (baseFocus + k.focus)
	if siteWords.MatchString(word) {
		k.weight, k.rarity, k.focus = siteWordWeight, siteWordWeight, 0
		for url, strength := range k.matches {
			k.matches[url] = min(strength, 1) // a title gains nothing by it
		}
		for page := range k.pages {
			k.pages[page] *= siteWordEvidence
		}
	}
	return k
}
