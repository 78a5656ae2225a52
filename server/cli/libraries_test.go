package cli

import (
	"strings"
	"testing"
)

const libraryPrograms = "testdata/libraries"

func wantOutput(t *testing.T, out string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(out, part) {
			t.Errorf("want %q in:\n%s", part, out)
		}
	}
}

// checkLibrary expects a lock that works without faults and expires during a long pause.
func checkLibrary(t *testing.T, file string) {
	t.Helper()
	wantOutput(t, exitsWith(t, exitOK, "run", file, "--brief"), "charged exactly once", "held the lock one at a time", "verdict ok")
	// The exit status varies: some libraries throw when they release a lost lock.
	wantOutput(t, combinedOutput(t, "run", file, "--brief", "--world", "paused-redlock"), "charged twice", "A paused", "verdict broken")
}
