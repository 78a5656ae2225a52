package tutor

import (
	"math"
	"slices"
	"strings"
)

// A passage scores the share of the query that it matches, plus these.
const (
	baseRelevance = 0.7 // because its section matches, perhaps in other words
	leadBonus     = 0.3 // for matching in its first paragraph
)

// topicBonus favors the passage with the words of its title and questions.
const topicBonus = 1.0

// maxClueShare is the share of documents above which a word is too common to locate an answer.
const maxClueShare = 0.1

// excerpt quotes d. It prefers a passage with the query's clues, then the section's opening, and
// then the passage that has most of the query. The earliest of equally good ones wins.
func (x *Index) excerpt(d *document, query []keyword, r Request) string {
	if r.awaits(d.follows) || r.isPredicting() && pageOf(d.url) == "lesson/"+r.Lesson {
		return ""
	}
	passages := slices.DeleteFunc(slices.Clone(d.passages()), func(p passage) bool { return r.awaits(p.first.prediction) })
	index, topic := x.languages[d.lang], make([]keyword, len(d.topic))
	for i, term := range d.topic {
		topic[i] = keyword{terms: d.topic[i : i+1], weight: index.rarity(len(index.postings[term]))}
	}
	clues := x.clues(d, query, r.Question)
	if best := bestPassage(passages, func(p passage) float64 {
		return share(clues, p.lead) * math.Sqrt(p.quality) * (baseRelevance + share(query, p.terms))
	}); best != "" {
		return best
	}
	// A lesson's opening, and one that is about a scene's clients, only pose a problem.
	if len(passages) > 0 && !d.opening {
		if p := passages[0]; !p.first.story && !p.first.row && !p.first.anecdote && len(p.text) >= minOpening {
			return p.text
		}
	}
	return bestPassage(passages, func(p passage) float64 {
		score := p.quality * (baseRelevance + share(query, p.terms) + leadBonus*share(query, p.lead)) * (1 + topicBonus*share(topic, p.lead))
		if p.first.row { // without a clue, the question is about the whole table, and the prose has the advice
			score /= 4
		}
		return score
	})
}

func bestPassage(passages []passage, rate func(passage) float64) (best string) {
	bestScore := 0.0
	for _, p := range passages {
		if score := rate(p); score > bestScore {
			best, bestScore = p.text, score
		}
	}
	return best
}

// clues returns the words that can tell one passage of d from another: the rare ones of the query
// and of a listed question much like it, except those in d's title.
func (x *Index) clues(d *document, query []keyword, asked string) []keyword {
	index, clues := x.languages[d.lang], slices.Clone(query)
	var names []keyword
	best := minLikeness / 5
	for q, likeness := range likeQuestions(query, asked) {
		if q.url == d.url && likeness > best {
			best, names = likeness, slices.DeleteFunc(slices.Clone(q.keywords()), func(k keyword) bool { return !x.names.isName(k.word) })
		}
	}
	clues = append(clues, names...)
	title := distinct(index.terms(d.title))
	return slices.DeleteFunc(clues, func(k keyword) bool {
		return k.occursIn(title) || k.rarity < index.rarity(int(maxClueShare*float64(len(index.documents))))
	})
}

// awaits reports whether a prediction is in the learner's current lesson, and has not been made.
func (r Request) awaits(prediction string) bool {
	return strings.HasPrefix(prediction, r.Lesson+"/") && !slices.Contains(r.Answered, prediction)
}

// isPredicting reports whether an unanswered prediction is on screen. The rest of its lesson builds on
// the answer, so any later section or the summary may state it.
func (r Request) isPredicting() bool {
	return r.Task != nil && r.Task.Kind == Prediction && r.Task.Open && len(r.Task.Feedback) == 0
}

// share returns the fraction of the query that occurs in the sorted terms. Weights are squared,
// because common words occur in a passage by chance.
func share(query []keyword, terms []string) float64 {
	matched, total := 0.0, 0.0
	for _, k := range query {
		total += k.weight * k.weight
		if k.occursIn(terms) {
			matched += k.weight * k.weight
		}
	}
	if total == 0 {
		return 0
	}
	return matched / total
}

func (k keyword) occursIn(sorted []string) bool {
	return slices.ContainsFunc(k.terms, func(term string) bool {
		_, found := slices.BinarySearch(sorted, term)
		return found
	})
}
