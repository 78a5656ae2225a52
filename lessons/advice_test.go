package lessons

import (
	"os"
	"strings"
	"testing"
)

// With a shorter hold, a late process repeats the tick. ShedLock refuses one that exceeds the TTL.
func TestShedLockHoldsForItsWholeTTL(t *testing.T) {
	const want = `lockAtLeastFor = "50s", lockAtMostFor = "50s"`
	for _, lang := range []string{"en", "ms", "zh"} {
		if text, err := os.ReadFile("run-once." + lang + ".md"); !strings.Contains(string(text), want) {
			t.Errorf("%s: the lesson lacks %s (error: %v)", lang, want, err)
		}
	}
}
