package strictyaml

import (
	"regexp"
	"strings"
	"unicode"

	"github.com/goccy/go-yaml/token"
)

// swallowedEntry matches a full-width separator followed by what looks like the next entry.
var swallowedEntry = regexp.MustCompile(`[，、；]\pZ*[a-z][a-z0-9_.-]*\pZ*[:：]|[，、；]\pZ*[\w.-]+: `)

// checkSeparators rejects a full-width comma or colon that an input method has put in place
// of YAML's own inside { } or [ ], where it would silently join two entries.
func (s source) checkSeparators(tokens token.Tokens) error {
	depth := 0
	for _, t := range tokens {
		switch t.Type {
		case token.SequenceStartType, token.MappingStartType:
			depth++
		case token.SequenceEndType, token.MappingEndType:
			depth--
		case token.StringType:
			if depth <= 0 {
				continue
			}
			if mark := mistypedSeparator(t.Value); mark != "" {
				return s.errorf(s.line(t), "in %q, %s, or put the text in double quotes to keep it", t.Value, Lookalike(mark))
			}
		}
	}
	return nil
}

// mistypedSeparator returns the part of an unquoted scalar that starts at a mistyped
// separator, or "". In prose, full-width punctuation is normal unless an entry follows it.
func mistypedSeparator(text string) string {
	if mark := swallowedEntry.FindString(text); mark != "" {
		return mark
	}
	i := strings.IndexAny(text, "，：")
	if i < 0 || strings.ContainsFunc(text, func(r rune) bool { return unicode.Is(unicode.Lo, r) }) {
		return ""
	}
	for part := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == '，' || r == '：' }) {
		if len(strings.Fields(part)) > 1 {
			return ""
		}
	}
	return text[i:]
}
