package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// exitsWith runs a command, checks its status and returns both of its outputs.
func exitsWith(t *testing.T, want int, args ...string) string {
	t.Helper()
	var out strings.Builder
	if status := Run(t.Context(), args, &out, &out); status != want {
		t.Fatalf("lockstep %q: exit status %d, want %d: %s", args, status, want, &out)
	}
	return out.String()
}

func programFile(t *testing.T, source string) string {
	name := filepath.Join(t.TempDir(), "my.js")
	if err := os.WriteFile(name, []byte(source), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}
