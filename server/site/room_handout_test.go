package site

import (
	"strings"
	"testing"

	"lockstep/server/room"
)

func TestAHandoutAnswersWithTheCorrectOptions(t *testing.T) {
	for want, q := range map[string]room.Question{
		"Bb":   {Right: 1},
		"AaCc": {Right: 0b101, Parts: make([]room.Question, 3)},
		"":     {Right: -1},
	} {
		q.Options, q.Feedback = []room.Text{{"en": "A"}, {"en": "B"}, {"en": "C"}}, []room.Text{{"en": "a"}, {"en": "b"}, {"en": "c"}}
		if got := strings.ReplaceAll(stripTags(string(pollRow("zh", nil, &q).Answer)), " ", ""); got != want {
			t.Errorf("the answer is %q, want %q", got, want)
		}
	}
}
