package web

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"lockstep/internal/testing/testenv"
)

func TestPress(t *testing.T) {
	node, err := exec.LookPath("node")
	testenv.Require(t, err)
	const dir = "static/room"
	for _, name := range []string{"press.js", "position.js", "ranking.js", "press.test.js", "row-names.js", "row-names.test.js", "testdata/fake-room.js"} {
		if _, err := os.Stat(filepath.Join(dir, name)); err != nil { // keeps go test from reusing a stale result
			t.Fatal(err)
		}
	}
	if out, err := exec.Command(node, "--test", filepath.Join(dir, "press.test.js"), filepath.Join(dir, "row-names.test.js")).CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}
