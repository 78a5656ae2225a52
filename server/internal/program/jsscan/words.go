package jsscan

import (
	"regexp"
	"strings"
)

var wordPattern = regexp.MustCompile(`[A-Z]+[a-z]*|[a-z]+`)

var acronyms = strings.NewReplacer("TTL", "Ttl", "UUID", "Uuid", "RW", "Rw")

// Words returns a name in lower case, with spaces between its words.
func Words(name string) string {
	if name != strings.ToUpper(name) {
		name = acronyms.Replace(name)
	}
	return strings.ToLower(strings.Join(wordPattern.FindAllString(name, -1), " "))
}
