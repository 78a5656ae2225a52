package codesample

import (
	"strings"
	"testing"
)

func TestHighlightGivesUpOnLongOrSlowCode(t *testing.T) {
	const statement, logLine = "return lock;\n", "the lock was held by another thread\n"
	for _, c := range []struct {
		name, code string
		wantPlain  bool
	}{
		{"ordinary code", strings.Repeat(statement, 50), false},
		{"too long", strings.Repeat(statement, maxHighlightBytes/len(statement)+1), true},
		{"too slow", statement + strings.Repeat(logLine, maxHighlightBytes/len(logLine)-1), true}, // it would take minutes
	} {
		t.Run(c.name, func(t *testing.T) {
			if isPlain := Highlight("java", c.code) == c.code; isPlain != c.wantPlain {
				t.Errorf("the code is plain: %t, want %t", isPlain, c.wantPlain)
			}
		})
	}
}
