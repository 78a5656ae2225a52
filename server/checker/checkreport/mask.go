package checkreport

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A Mask hides the values of --env, which may be secrets, in text that quotes a run. With
// APP_SECRET=hunter2, the key "lock:hunter2" becomes "lock:$APP_SECRET". The zero Mask hides only
// what [HidePasswords] does.
type Mask struct {
	secrets []secret // the longest first, because one value may contain another
}

type secret struct{ name, value string }

const (
	// minSecret is the length below which a value, or the start of one, is too common to hide.
	minSecret = 4
	// minEmbedded is the length from which a value is hidden even inside a word. A shorter one,
	// such as "lock", is also a part of names such as unlock().
	minEmbedded = 8

	ellipsis = "…"
)

// NewMask returns the mask for some environment variables.
func NewMask(variables map[string]string) Mask {
	var m Mask
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		value := variables[name]
		if _, err := strconv.ParseBool(value); err == nil || len(value) < minSecret {
			continue
		}

		m.secrets = append(m.secrets, secret{name, value})
		quoted := strconv.Quote(value) // as in a command's transcript, or in a token that is JSON
		if escaped := quoted[1 : len(quoted)-1]; escaped != value {
			m.secrets = append(m.secrets, secret{name, escaped})
		}
	}
	slices.SortStableFunc(m.secrets, func(a, b secret) int { return cmp.Compare(len(b.value), len(a.value)) })
	return m
}

// Hide replaces each value in text with the name of its variable, and masks other passwords.
func (m Mask) Hide(text string) string {
	if len(m.secrets) == 0 {
		return HidePasswords(text)
	}

	var hidden strings.Builder
	for i := 0; i < len(text); {
		if name, length := m.secretAt(text, i); length > 0 {
			hidden.WriteString("$" + name)
			i += length
		} else {
			hidden.WriteByte(text[i])
			i++
		}
	}
	return HidePasswords(hidden.String())
}

// secretAt returns the variable whose value starts at text[i], and how many bytes of the text it
// takes up. That is 0 if there is none. Messages abbreviate long values, so the start of one counts too.
func (m Mask) secretAt(text string, i int) (name string, length int) {
	rest := text[i:]
	start, _, abbreviated := strings.Cut(rest, ellipsis)
	for _, s := range m.secrets {
		if strings.HasPrefix(rest, s.value) {
			end := i + len(s.value)
			if len(s.value) >= minEmbedded || !(splitsWord(text, i) || splitsWord(text, end)) {
				return s.name, len(s.value)
			}
		} else if abbreviated && len(start) >= minSecret && strings.HasPrefix(s.value, start) {
			return s.name, len(start)
		}
	}
	return "", 0
}

var insideWord = regexp.MustCompile(`^([A-Za-z]{2}|[0-9]{2})$`)

// splitsWord reports whether index i of text lies between two letters, or between two digits.
func splitsWord(text string, i int) bool {
	return i > 0 && i < len(text) && insideWord.MatchString(text[i-1:i+1])
}

var stringLiteral = regexp.MustCompile(`'(?:[^'\\\n]|\\.)*'`)

// hideInDriver hides the values in a generated driver, which may repeat a key that it saw in a run.
func (m Mask) hideInDriver(source string) string {
	return HidePasswords(stringLiteral.ReplaceAllStringFunc(source, m.Hide))
}
