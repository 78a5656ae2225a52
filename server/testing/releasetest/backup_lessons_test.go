package releasetest

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
)

func TestReleased7ea4171Data(t *testing.T) {
	t.Parallel()
	checkOwnedPages(t, checkFiles(t, "7ea4171"), "7ea4171", "sqlite")
}

func TestReleased7ea4171BackupWithLessons(t *testing.T) {
	t.Parallel()
	data := filepath.Join(t.TempDir(), "data")
	mustRun(t, "restore", filepath.Join(releasedCopy(t, "7ea4171"), "with-lessons.db"), "--data", data)

	restored := map[string]string{} // each file's digest, by name
	mustSucceed(t, filepath.WalkDir(data, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(path)
		restored[entry.Name()] = fmt.Sprintf("%x", sha256.Sum256(content))
		return err
	}))
	for name, want := range releasedJSON[map[string]string](t, "7ea4171/lessons.json") {
		if got := restored[name]; got != want {
			t.Errorf("%s has the digest %q, want %s", name, got, want)
		}
	}
	checkOwnedPages(t, serveReleased(t, data), "7ea4171", "with-lessons")
}
