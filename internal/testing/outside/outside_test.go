package outside

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"lockstep/internal/testing/testenv"
)

// Another module can use an internal type's fields and methods without importing it, which apidiff
// does not check.
func TestProgramsOfEarlierReleases(t *testing.T) {
	testenv.DependOn(t, "lockstep/server/lesson")
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/module")); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{{"work", "init", ".", root}, {"test", "-vet=off", "-count=1", "."}} {
		cmd := exec.CommandContext(t.Context(), "go", args...)
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "GOWORK="+filepath.Join(dir, "go.work"))
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
	}
}
