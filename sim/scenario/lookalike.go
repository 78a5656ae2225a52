package scenario

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"lockstep/sim/strictyaml"
	"lockstep/sim/world"
)

var typographicallyQuoted = regexp.MustCompile(`^[“”„‘’«＂＇].*[“”‘’»＂＇]$`)

// checkLookalikeKeys rejects a Redis key in typographic quotes, and one that differs from
// another only in lookalike punctuation. Redis accepts any key, so such a typo would
// otherwise just change the verdict.
func checkLookalikeKeys(top strictyaml.Value, c *world.Config) error {
	var keys []string
	for _, client := range c.Clients {
		keys = append(append(keys, client.Lock.Key), client.Lock.ExtraKeys...)
	}
	for _, fault := range c.Faults {
		keys = append(append(keys, fault.Key), fault.Args...)
	}
	spellings := make(map[string][]string)
	for _, key := range keys {
		if name := alphanumeric(key); name != "" && !slices.Contains(spellings[name], key) {
			spellings[name] = append(spellings[name], key)
		}
	}
	for _, key := range keys {
		hint := strictyaml.Lookalike(key)
		others := spellings[alphanumeric(key)]
		i := slices.IndexFunc(others, func(other string) bool { return other != key })
		if hint == "" || i < 0 && !typographicallyQuoted.MatchString(key) {
			continue
		}
		at, ok := top.Find(key)
		if !ok {
			at = top
		}
		if i >= 0 {
			return at.Errorf("%q is a different key from %q: %s", key, others[i], hint)
		}
		return at.Errorf("%q: %s", key, hint)
	}
	return nil
}

// alphanumeric returns the letters and digits of a key, with full-width ones as ASCII.
func alphanumeric(key string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case !unicode.IsLetter(r) && !unicode.IsDigit(r):
			return -1
		case r >= '０' && r <= 'ｚ':
			return r - '０' + '0'
		}
		return r
	}, key)
}
