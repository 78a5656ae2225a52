//go:build samples

package code_test

import "testing"

func TestDownloadedModule(t *testing.T) {
	t.Parallel()
	runNode(t, "module.test.mjs", startServers(t, 1)...)
}
