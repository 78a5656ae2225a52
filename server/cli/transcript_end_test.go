package cli

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestTranscriptOfPartialRun(t *testing.T) {
	if got := exitsWith(t, 0, "run", "redlock", "--until", "200ms", "--brief"); !strings.Contains(got, "covers only the events up to --until") {
		t.Errorf("got:\n%s", got)
	}
}

func TestLongLinkIsNotPrinted(t *testing.T) {
	source := `require("lockstep").work() // `
	for i := range 300 {
		source += fmt.Sprintf("%x", sha256.Sum256(fmt.Append(nil, i)))
	}
	file := filepath.Join(t.TempDir(), "main.js")
	if err := os.WriteFile(file, []byte(source), 0o600); err != nil {
		t.Fatal(err)
	}
	if got := exitsWith(t, 0, "run", file, "--brief"); len(got) > maxPrintedLink || !strings.Contains(got, "Add --web") {
		t.Errorf("got %d characters: %.600s", len(got), got)
	}
}
