package tutor

import (
	"slices"
	"strings"
	"unicode"

	"lockstep/server/course/glossary"
)

// Thresholds for deciding whether a question has a subject that the course can be searched for.
const (
	minFocus        = 1.0 // a keyword with this focus belongs to a few lessons, and so can be a subject
	minSubjectFocus = 2   // a keyword with this focus is the subject of a lesson
	maxVagueWords   = 2   // a question with more keywords describes a problem of its own
	minLikeness     = 0.5 // a question with this likeness to a listed one counts as listed
)

func (k keyword) isFocused() bool  { return k.focus >= minFocus }
func (k keyword) isSiteWord() bool { return siteWords.MatchString(k.word) }

// isVague reports whether a question is about nothing that the course could be searched for, such
// as "why did I lose?".
func (x *Index) isVague(question string, query []keyword) bool {
	if len(query) > maxVagueWords || !deictic.MatchString(question) {
		return false
	}
	if x.hasTerm(normalize(question)) || isListed(query, question) {
		return false
	}
	return !slices.ContainsFunc(query, keyword.isFocused)
}

// isListed reports whether a question of several keywords is much like a title or a listed question.
func isListed(query []keyword, question string) bool {
	if len(query) <= 1 {
		return false
	}
	for _, likeness := range resemblance(query, question) {
		if likeness >= minLikeness {
			return true
		}
	}
	return false
}

// namesTopic reports whether a question makes sense without the screen. It must name no client, and
// be one that the course lists or have a subject. A word that the task on screen uses is no subject,
// unless it is a term of the glossary.
func (x *Index) namesTopic(lang, question string, task *Task) bool {
	if clientName.MatchString(question) {
		return false
	}
	query := x.parse(lang, question)
	if isListed(query, question) {
		return true
	}

	candidates := slices.DeleteFunc(slices.Clone(query), keyword.isSiteWord)
	specific := len(query) > maxVagueWords || slices.ContainsFunc(candidates, keyword.isFocused)
	if specific && x.hasTerm(normalize(question)) {
		return true
	}

	var onScreen []string
	if task != nil {
		onScreen = distinct(x.languages[lang].terms(task.text()))
	}
	candidates = slices.DeleteFunc(candidates, func(k keyword) bool {
		return k.occursIn(onScreen) || unicode.IsDigit(rune(k.word[0]))
	})
	return x.hasSubject(question, candidates)
}

// hasSubject reports whether the candidates, which are keywords of the question, amount to a
// subject. A name is enough. Otherwise a single candidate must be a topic, and of several, the more
// there are, the less any one has to stand out.
func (x *Index) hasSubject(question string, candidates []keyword) bool {
	isName := func(k keyword) bool {
		s := x.names[k.word]
		knownName := !s.ordinary && (s.name || s.code)
		return knownName || (len(k.matches) == 0 && spellsAsName(question, k.word))
	}

	switch {
	case len(candidates) > 2*maxVagueWords, slices.ContainsFunc(candidates, isName):
		return true
	case len(candidates) > maxVagueWords:
		return slices.ContainsFunc(candidates, keyword.isFocused)
	case len(candidates) == 1: // "heartbeat?" is a search, and "I'm stuck" is not
		return candidates[0].isTopic() && !deictic.MatchString(question)
	}
	return slices.ContainsFunc(candidates, func(k keyword) bool { return k.focus >= minSubjectFocus })
}

// isTerm reports whether a word of a question is a name, or part of a term of the glossary.
func (x *Index) isTerm(k keyword, question string) bool {
	text := normalize(question)
	return x.names.isName(k.word) || slices.ContainsFunc(x.termsIn(text), func(use glossary.Use) bool {
		return strings.Contains(text[use.From:use.To], k.word)
	})
}

// spellsAsName reports whether a question spells a word like a name or a command. A capital that
// only starts the question does not make a name.
func spellsAsName(question, word string) bool {
	for i, written := range latinWord.FindAllString(question, -1) {
		if !strings.EqualFold(written, word) || written == word {
			continue
		}
		if i > 0 || written[1:] != word[1:] {
			return true
		}
	}
	return false
}
