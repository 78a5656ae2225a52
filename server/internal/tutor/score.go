package tutor

import (
	"slices"
	"strings"
)

// What a document adds to its BM25 score, at most.
const (
	pageBonus     = 2.0 // its lesson is the likeliest subject of the query
	questionBonus = 2.0 // its title or a listed question has the same words
	spellingBonus = 1.0 // or the same n-grams
	coverageBonus = 2.0 // it has every word, also the rare ones
	phraseBonus   = 3.0 // it has a run of the query's words
)

const (
	slack        = 1.5 // added to the query's weight, so that BM25 counts for less if no word is telling
	otherProduct = 0.6 // scales the score if the title and the query name different products
	otherSubject = 0.6 // or if the query's main word is a technical term that the document lacks

	// An FAQ entry answers one question, so its weight applies only to a query like that one. Its
	// page may be about anything, so its own coverage can stand in for the page's rating.
	unlikeAnswer   = 0.82
	likeAnswerGain = 0.35
	answerPage     = 0.6

	currentLessonGain  = 1.75 // scales the scores in the lesson that the learner is reading
	currentSectionGain = 1.2  // and again in the section on screen

	minSimilarity  = 0.2 // from which n-grams alone make a document one of the nearest
	minResemblance = 0.2 // the share of a query below which a listed question is not compared with it
	phraseLength   = 5   // words
)

func byWeight(k keyword) float64 { return k.weight }
func byRarity(k keyword) float64 { return k.rarity }

// coverageOf returns the share of a query that each document matches, by URL.
func coverageOf(query []keyword, measure func(keyword) float64) map[string]float64 {
	coverage, total := map[string]float64{}, 0.0
	for _, k := range query {
		total += measure(k)
	}
	for _, k := range query {
		for url := range k.matches {
			coverage[url] += measure(k) / total
		}
	}
	return coverage
}

// score rates the documents by URL.
func (x *Index) score(lang string, r Request, query []keyword) map[string]float64 {
	scores, total := map[string]float64{}, slack
	var main keyword // the word that sets the subject
	for _, k := range query {
		total += k.weight
		if len(k.matches) > 0 && k.weight > main.weight {
			main = k
		}
	}
	for _, k := range query {
		for url, strength := range k.matches {
			scores[url] += k.weight / total * strength
		}
	}
	documents := x.languages[lang].documents
	for url, similarity := range x.questions.similar(r.Question) {
		if d := documents[url]; d != nil && (scores[url] > 0 || similarity >= minSimilarity) {
			scores[url] += spellingBonus * similarity * similarity * min(d.weight*d.weight, 1)
		}
	}
	pages, likeness, coverage := likelyPages(query), resemblance(query, r.Question), coverageOf(query, byRarity)
	// The current lesson is preferred, unless it has in passing what another lesson is about.
	preferred := ""
	if page := "lesson/" + r.Lesson; main.focus-main.pages[page] < minSubjectFocus {
		preferred, pages[page] = page, 1
	}
	named := x.isTerm(main, r.Question)
	phrases, products, current := phrasesOf(r.Question), x.names.products(r.Question), x.currentSection(lang, r)
	for url := range scores {
		d := documents[url]
		page := pages[pageOf(url)] * min(d.weight, 1)
		if d.weight == answerWeight {
			page = max(page, answerPage*coverage[url])
		}
		scores[url] += questionBonus*likeness[url] + pageBonus*page + coverageBonus*coverage[url]*coverage[url]
		if slices.ContainsFunc(phrases, func(phrase string) bool { return strings.Contains(d.wording, phrase) }) {
			scores[url] += phraseBonus
		}
		if len(products) > 0 && len(d.products) > 0 && !slices.ContainsFunc(products, func(name string) bool { return slices.Contains(d.products, name) }) {
			scores[url] *= otherProduct
		}
		if d.weight == answerWeight {
			scores[url] *= unlikeAnswer + likeAnswerGain*likeness[url]
		}
		if named && main.matches[url] == 0 {
			scores[url] *= otherSubject
		}
		if pageOf(url) == preferred && main.matches[url] > 0 {
			scores[url] *= currentLessonGain
			if url == current && r.Section != "" {
				scores[url] *= currentSectionGain
			}
		}
	}
	return scores
}

// phrasesOf returns the runs of words by which a pasted error message can be recognized.
func phrasesOf(question string) (phrases []string) {
	words := split(question)
	for i := range len(words) - phraseLength + 1 {
		run := words[i : i+phraseLength]
		if len(slices.DeleteFunc(slices.Clone(run), func(word string) bool { return isStopWord(word) || siteWords.MatchString(word) })) > 1 {
			phrases = append(phrases, " "+strings.Join(run, " ")+" ")
		}
	}
	return phrases
}
