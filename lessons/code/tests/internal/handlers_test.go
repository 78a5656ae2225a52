//go:build samples

package code_test

import (
	"path/filepath"
	"strings"
	"testing"
)

// TestHandlers runs each tests/js/NAME.handler.test.mjs on a Redis server of its own. See pods.mjs.
func TestHandlers(t *testing.T) {
	t.Parallel()
	const suffix = ".handler.test.mjs"
	files, err := filepath.Glob("tests/js/*" + suffix)
	if err != nil || len(files) == 0 {
		t.Fatalf("no tests: %v", err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), suffix), func(t *testing.T) {
			t.Parallel()
			runNode(t, file, startServers(t, 1)...)
		})
	}
}
