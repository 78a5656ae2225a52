package codesample

import (
	"html/template"
	"strings"
	"time"

	"github.com/alecthomas/chroma/v3"
	"github.com/alecthomas/chroma/v3/lexers"
	lru "github.com/hashicorp/golang-lru/v2"
)

// Limits beyond which code is shown plain. Some of chroma's rules take quadratic time on text that is not code,
// such as a log in a Java block. Code of the greatest length normally takes a small part of the time.
const (
	maxHighlightBytes = 64 << 10
	maxHighlightTime  = time.Second
)

// highlighted caches results by language and code: every translation and every
// playground page shows the same files. New fails only for a size below 1.
var highlighted, _ = lru.New[[2]string, string](256)

// Highlight returns code as HTML with chroma's CSS classes. No element spans a line
// break, so the result can be split into lines. Callers must put it in an element of
// class "code".
func Highlight(lang, code string) string {
	key := [2]string{lang, code}
	if html, ok := highlighted.Get(key); ok {
		return html
	}
	var b strings.Builder
	for _, token := range tokens(lang, code) {
		class := tokenClass(token.Type)
		for i, text := range strings.Split(token.Value, "\n") {
			if i > 0 {
				b.WriteByte('\n')
			}
			text = template.HTMLEscapeString(text)
			if class != "" && text != "" {
				text = `<span class="` + class + `">` + text + "</span>"
			}
			b.WriteString(text)
		}
	}
	highlighted.Add(key, b.String())
	return b.String()
}

// tokens splits code into tokens, or returns it whole if chroma cannot lex it within the limits.
func tokens(lang, code string) (list []chroma.Token) {
	whole := []chroma.Token{{Type: chroma.Text, Value: code}}
	lexer := lexers.Get(lang)
	if lexer == nil || len(code) > maxHighlightBytes {
		return whole
	}

	// The iterator panics if lexing fails partway, as when a regular expression times out.
	defer func() {
		if recover() != nil {
			list = whole
		}
	}()

	all, err := lexer.Tokenise(code, chroma.WithEnsureLF(false))
	if err != nil {
		return whole
	}

	start := time.Now() // Tokenise has compiled the rules, which does not count
	for token := range all {
		if time.Since(start) > maxHighlightTime {
			return whole
		}
		list = appendToken(list, token)
	}
	if !strings.HasPrefix(chroma.Stringify(list...), code) {
		return whole
	}
	return list
}

// appendToken joins a token to the last one if they have the same type. [chroma.Coalesce] would do that, but
// could hold back a slow run of tokens beyond the time limit.
func appendToken(list []chroma.Token, token chroma.Token) []chroma.Token {
	last := len(list) - 1
	switch {
	case token.Value == "":
		return list
	case last >= 0 && list[last].Type == token.Type:
		list[last].Value += token.Value
		return list
	}
	return append(list, token)
}

// tokenClass returns the class of a token that the stylesheet colours, or "".
func tokenClass(t chroma.TokenType) string {
	switch {
	case t.InCategory(chroma.Keyword), t.InCategory(chroma.Comment):
		return chroma.StandardTypes[t.Category()]
	case t.InSubCategory(chroma.String), t.InSubCategory(chroma.Number):
		return chroma.StandardTypes[t.SubCategory()]
	}
	return ""
}
