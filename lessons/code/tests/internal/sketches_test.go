//go:build samples

package code_test

import "testing"

func TestSketches(t *testing.T) {
	t.Parallel()
	runNode(t, "tests/js/sketches.test.mjs", startServers(t, 1)...)
}
