package livepage

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A presenter who leaves the script gets notes that no scripted run shows.
func TestEveryPhraseAboutRealRedisHasASimulatedTwin(t *testing.T) {
	aboutRealRedis := regexp.MustCompile(`\breal\b|sebenar|真实|SIG[A-Z]{3,}|\{version\}`)
	prefixes := []string{notePrefix, "demo.story.", "demo.lead.live", "livepage.title.", "livepage.intro.", "livepage.step.", "livepage.do."}
	notOfADemo := []string{"livepage.intro.sandbox"}

	for lang, say := range catalogs(t) {
		for key := range say {
			hasPrefix := func(prefix string) bool { return strings.HasPrefix(key, prefix) }
			if !slices.ContainsFunc(prefixes, hasPrefix) || slices.Contains(notOfADemo, key) {
				continue
			}
			if text := SayOfDemo(say, true, key); aboutRealRedis.MatchString(text) {
				t.Errorf("%s: a simulated demo says %s as %q", lang, key, text)
			}
		}
	}
}
