//go:build long

package releasetest

import "testing"

func TestReleased397d0faData(t *testing.T) {
	t.Parallel()
	checkOwnedPages(t, checkFiles(t, "397d0fa"), "397d0fa", "sqlite")
}
