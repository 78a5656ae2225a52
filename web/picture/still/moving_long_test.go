//go:build long

package still_test

import "testing"

func TestNoWordIsCoveredInMoreMovingPictures(t *testing.T) {
	checkMovingWords(t, "redlock-steps-fencing", "split-vote", "clock-jump", "late-charge", "numbered-writer")
}
