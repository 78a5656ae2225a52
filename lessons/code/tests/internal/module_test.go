//go:build samples

package code_test

import "testing"

func TestDownloadedModule(t *testing.T) {
	t.Parallel()
	runNode(t, "tests/js/module.test.mjs", startServers(t, 1)...)
}
