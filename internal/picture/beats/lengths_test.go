package beats

import (
	"regexp"
	"strings"
	"testing"

	"lockstep/internal/testing/coursetest"
	"lockstep/sim/trace"
	"lockstep/web/phrase"
)

var (
	placeholder = regexp.MustCompile(`\{\w+\}`)
	wide        = regexp.MustCompile(`[\x{3000}-\x{ffff}]`)
	han         = regexp.MustCompile(`\p{Han}`)
)

// CountWords counts two Chinese characters as one word.
func CountWords(text string) int {
	return len(strings.Fields(wide.ReplaceAllString(text, " "))) + len(han.FindAllString(text, -1))/2
}

func TestLengths(t *testing.T) {
	want := make(map[string]int)
	for _, lang := range phrase.Languages {
		for key, text := range coursetest.Phrases(t, lang) {
			if key, ok := strings.CutPrefix(key, "beat."); ok && !strings.HasPrefix(key, "noun.") {
				key = strings.TrimSuffix(strings.TrimSuffix(key, ".mutex"), ".permit")
				want[key] = max(want[key], CountWords(placeholder.ReplaceAllString(strings.ReplaceAll(text, "{time}", "5 s"), " A")))
			}
		}
	}
	for key, n := range want {
		if lengths[key] != n {
			t.Errorf("lengths[%q] = %d, want %d", key, lengths[key], n)
		}
	}
	if len(lengths) != len(want) {
		t.Errorf("%d lengths for %d phrases", len(lengths), len(want))
	}
	for _, rule := range trace.TrafficRules {
		if want["rule."+rule] == 0 {
			t.Errorf("%s has no phrase", rule)
		}
	}
}
