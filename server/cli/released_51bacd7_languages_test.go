//go:build languages

package cli

import (
	"testing"

	"lockstep/server/real/realtest"
)

func TestReleased51bacd7Processes(t *testing.T) {
	realtest.Need(t, "python3", "to run the released lock")
	dir := releasedCopy(t, fifthRelease)
	for _, check := range releasedJSON[[]releasedCheck](t, fifthRelease+"checks.json") {
		check.repeat(t, dir, "--format", "json")
	}
}
