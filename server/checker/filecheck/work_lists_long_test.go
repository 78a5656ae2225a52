//go:build long

package filecheck

import (
	"testing"

	"lockstep/server/testing/testenv"
)

func TestWorkListsAgreeWithNode_ManyCallers(t *testing.T) {
	score := scoreWorkLists(t, testenv.SampleSize(500, 5))
	if score.unplaced*10 > score.calls {
		t.Errorf("%d of %d calls are unplaced, want at most one in ten", score.unplaced, score.calls)
	}
}
