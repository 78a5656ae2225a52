// Package golden compares test output with golden files, and defines -update, the one flag that
// rewrites recorded outputs. Run make update, or for one package:
//
//	go test ./sim/lock -update
//
// Then review the diff.
package golden

import (
	"flag"
	"os"
	"testing"

	"github.com/rogpeppe/go-internal/diff"
)

var update = flag.Bool("update", false, "rewrite the recorded outputs")

// Updating reports whether -update is set. It is for a test whose record is not a whole file.
func Updating() bool { return *update }

// Compare fails the test if the file at path differs from got. With -update, it writes got
// to the file instead.
func Compare(t testing.TB, path, got string) {
	t.Helper()
	if *update {
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	compare(t, path, got, "If the change is intended, run make update and read the diff.")
}

// CompareReleased is like [Compare] for the record of a released format, which -update leaves alone.
func CompareReleased(t testing.TB, path, got string) {
	t.Helper()
	compare(t, path, got, "This file records a released format, so it must not change.")
}

func compare(t testing.TB, path, got, advice string) {
	t.Helper()
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatalf("%v\n%s", err, advice)
	}
	if difference := diff.Diff(path, want, "got", []byte(got)); difference != nil {
		t.Errorf("%s%s", difference, advice)
	}
}
