package tutor

import (
	"math"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/kljensen/snowball/english"
	"golang.org/x/text/unicode/norm"
)

// wordPattern matches a run of Chinese characters or a word of another script.
var wordPattern = regexp.MustCompile(`\p{Han}+|(?:[^\P{L}\p{Han}]|[\p{N}\p{M}])+`)

// split folds case and width, and returns the words of text.
func split(text string) []string {
	text = strings.ToLower(norm.NFKC.String(text))
	if strings.Contains(text, "buat") {
		text = malayFiller.ReplaceAllString(text, "apa")
	}
	return wordPattern.FindAllString(strings.ReplaceAll(text, "re-entr", "reentr"), -1)
}

// compounds returns names such as node-redlock and Pub/Sub as single words.
func compounds(text string) []string {
	var words []string
	for field := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == ' ' || r == '\n' || r > unicode.MaxASCII }) {
		if strings.ContainsAny(field, "-/") {
			if parts := split(field); len(parts) > 1 {
				words = append(words, strings.Join(parts, ""))
			}
		}
	}
	return words
}

func isChinese(word string) bool {
	r, _ := utf8.DecodeRuneInString(word)
	return unicode.Is(unicode.Han, r)
}

// analyzer turns the text of one language into index terms.
type analyzer struct {
	malay malayStemmer // nil in other languages, where words in Latin script are treated as English
}

func (a analyzer) stem(word string) string {
	switch {
	case isChinese(word):
		return word
	case a.malay != nil:
		return a.malay.stem(word)
	}
	return english.Stem(word, true)
}

// terms returns stems and, for Chinese, every character and pair of characters.
func (a analyzer) terms(text string) []string {
	var terms []string
	for _, word := range append(split(text), compounds(text)...) {
		if !isChinese(word) {
			if !isStopWord(word) {
				terms = append(terms, a.stem(word))
			}
			continue
		}
		runes := []rune(word)
		for i := range runes {
			terms = append(terms, string(runes[i]))
			if i > 0 {
				terms = append(terms, string(runes[i-1:i+1]))
			}
		}
	}
	return terms
}

// keywords returns the words of a question that carry its meaning. uses counts the documents that
// have a word.
func keywords(question string, uses func(word string) int) []string {
	words := slices.DeleteFunc(compounds(question), func(word string) bool { return uses(word) == 0 })
	for _, word := range split(question) {
		if isChinese(word) {
			for _, part := range chineseFiller.Split(strings.ReplaceAll(word, "分布式", "分布的"), -1) {
				words = append(words, segment([]rune(part), uses)...)
			}
		} else if !isStopWord(word) {
			words = append(words, word)
		}
	}
	return words
}

func hasKeywords(text string) bool { return len(keywords(text, func(string) int { return 0 })) > 0 }

// segment splits Chinese text without a dictionary, into the pairs of characters that the course
// uses most. They do not overlap, or a long word would count several times, and so would the
// chance pair across two words. What is left over becomes unknown pairs and single characters.
func segment(text []rune, uses func(word string) int) []string {
	best, paired := make([]float64, len(text)+2), make([]bool, len(text)) // for the text from each position on
	for i := len(text) - 2; i >= 0; i-- {
		best[i] = best[i+1]
		if pair := string(text[i : i+2]); strings.Trim(pair, chineseParticles) != "" {
			if gain := math.Log1p(float64(uses(pair))); gain > 0 && gain+best[i+2] >= best[i] {
				best[i], paired[i] = gain+best[i+2], true
			}
		}
	}
	var words []string
	free := func(i int) bool {
		return i < len(text) && !paired[i] && !strings.ContainsRune(chineseParticles, text[i])
	}
	for i := 0; i < len(text); i++ {
		switch {
		case paired[i], free(i) && free(i+1):
			words = append(words, string(text[i:i+2]))
			i++
		case free(i):
			words = append(words, string(text[i]))
		}
	}
	return words
}
