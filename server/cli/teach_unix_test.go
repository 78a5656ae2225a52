//go:build !windows

package cli

import (
	"os"
	"path/filepath"
	"testing"
)

func TestSystemOpensTheBrowserIfTheChosenOneCannotStart(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("PATH", dir)
	for program, says := range map[string]string{"xdg-open": "system", "open": "system", "chosen": "chosen"} {
		mustSucceed(t, os.WriteFile(filepath.Join(dir, program), []byte("#!/bin/sh\necho "+says+` >>"$1"`), 0o755))
	}
	for browser, want := range map[string]string{"": "system", "chosen": "chosen", "chosen --new-window %s": "system", "missing:chosen": "system"} {
		t.Setenv("BROWSER", browser)
		page := filepath.Join(t.TempDir(), "page")
		mustSucceed(t, openBrowser(page))
		if got, _ := os.ReadFile(page); string(got) != want+"\n" {
			t.Errorf("BROWSER=%q: opened by %q, want %s", browser, got, want)
		}
	}
}
