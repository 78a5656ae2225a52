//go:build languages

package cli

import (
	"testing"

	"lockstep/server/real/realtest"
)

func TestReleasedE2e7223Processes(t *testing.T) {
	realtest.Need(t, "python3", "to run the released lock")
	dir := releasedCopy(t, fourthRelease)
	for _, check := range releasedJSON[[]releasedCheck](t, fourthRelease+"checks.json") {
		if check.needsPython() {
			check.repeat(t, dir)
		}
	}
}
