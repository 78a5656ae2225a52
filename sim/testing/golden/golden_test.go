package golden

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// A recorder is a testing.TB that records failures instead of reporting them.
type recorder struct {
	testing.TB
	output string
}

func (w *recorder) Helper() {}

func (w *recorder) Errorf(format string, args ...any) { w.output += fmt.Sprintf(format, args...) }

// Fatalf records the failure and panics, so that the caller stops as it would in a real
// test.
func (w *recorder) Fatalf(format string, args ...any) {
	w.Errorf(format, args...)
	panic(w)
}

// compareOutput returns the failures that Compare reports.
func compareOutput(t *testing.T, path, got string) string {
	w := &recorder{TB: t}
	func() {
		defer func() {
			if v := recover(); v != nil && v != any(w) {
				panic(v)
			}
		}()
		Compare(w, path, got)
	}()
	return w.output
}

// Compare accepts a matching file, prints a diff for a different one, and explains how to
// create a missing one.
func TestCompare(t *testing.T) {
	path := filepath.Join(t.TempDir(), "journal.txt")
	if output := compareOutput(t, path, "a\n"); !strings.Contains(output, "journal.txt") || !strings.Contains(output, "make update") {
		t.Errorf("missing file: output = %q", output)
	}
	setUpdate(t, true)
	if output := compareOutput(t, path, "a\nb\nc\n"); output != "" {
		t.Errorf("with -update: output = %q", output)
	}
	if text, err := os.ReadFile(path); err != nil || string(text) != "a\nb\nc\n" {
		t.Errorf("file contents = %q, %v", text, err)
	}
	setUpdate(t, false)
	if output := compareOutput(t, path, "a\nb\nc\n"); output != "" {
		t.Errorf("matching file: output = %q", output)
	}
	if output := compareOutput(t, path, "a\nx\nc\n"); !strings.Contains(output, "\n-b\n+x\n") {
		t.Errorf("changed line: output = %q", output)
	}
}

func TestUpdateLeavesAReleasedRecord(t *testing.T) {
	path := filepath.Join(t.TempDir(), "format1.json")
	if err := os.WriteFile(path, []byte("released\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	setUpdate(t, true)
	w := &recorder{TB: t}
	CompareReleased(w, path, "changed\n")

	if !strings.Contains(w.output, "\n-released\n+changed\n") {
		t.Errorf("output = %q, want the difference", w.output)
	}
	if text, err := os.ReadFile(path); err != nil || string(text) != "released\n" {
		t.Errorf("the file has %q (%v), want it unchanged", text, err)
	}
}

// setUpdate sets the -update flag for the duration of the test.
func setUpdate(t *testing.T, value bool) {
	before := *update
	*update = value
	t.Cleanup(func() { *update = before })
}
