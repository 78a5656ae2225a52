//go:build long

package viewer

import (
	"testing"

	"lockstep/internal/testenv"
)

func TestStepLooksTheSameHoweverReachedOthers(t *testing.T) {
	testStepLooksTheSameHoweverReached(t, testenv.Others)
}
