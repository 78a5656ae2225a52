//go:build unix

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"lockstep/internal/testenv"
)

// Named pipes and devices are rejected, because reading them can block forever.
func TestSpecialFilesAreRejected(t *testing.T) {
	testenv.Long(t)
	needClient(t)
	pipe := func(path string) error { return syscall.Mkfifo(path, 0o644) }
	device := func(path string) error { return os.Symlink(os.DevNull, path) }
	for _, tt := range []struct {
		name    string
		make    func(path string) error
		command string
		kind    string
	}{
		{"mine.en.md", pipe, "serve --addr localhost:0", "a named pipe"},
		{"mine.en.md", device, "serve --addr localhost:0", "a device"},
		{"phrases/site.en.yaml", pipe, "run redlock", "a named pipe"},
		{"phrases/site.en.yaml", device, "run redlock", "a device"},
		{"scenarios/redlock.yaml", pipe, "scenarios", "a named pipe"},
		{"scenarios/redlock.yaml", device, "scenarios", "a device"},
	} {
		t.Run(tt.name+" is "+tt.kind, func(t *testing.T) {
			data := t.TempDir()
			path := filepath.Join(data, "lessons", filepath.FromSlash(tt.name))
			if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
				t.Fatal(err)
			}
			if err := tt.make(path); err != nil {
				testenv.Missing(t, err)
			}
			output := make(chan string, 1)
			go func() { output <- combinedOutput(t, append(strings.Fields(tt.command), "--data", data)...) }()
			select {
			case got := <-output:
				if want := path + ": this is " + tt.kind + "; expected a regular file"; !strings.Contains(got, want) {
					t.Errorf("got %q, want %q", got, want)
				}
			case <-time.After(time.Minute):
				t.Fatal("the command blocked on the file")
			}
		})
	}
}

func TestSymlinksAreFollowed(t *testing.T) {
	data, elsewhere := t.TempDir(), filepath.Join(t.TempDir(), "mine.yaml")
	scenarios := filepath.Join(data, "lessons", "scenarios")
	if err := os.MkdirAll(scenarios, 0o755); err != nil {
		t.Fatal(err)
	}
	const text = "id: mine\ntitle: {en: Linked}\ncluster: {single: {}}\nlock: {kind: redlock}\nclients: [{id: A, work: {on: r, takes: 1ms}}]\nresources: {r: {kind: ledger}}\n"
	if err := os.WriteFile(elsewhere, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink(elsewhere, filepath.Join(scenarios, "mine.yaml")); err != nil {
		testenv.Missing(t, err)
	}
	if got := mustRun(t, "scenarios", "--data", data); !strings.Contains(got, "mine\n    Linked\n") {
		t.Errorf("the linked scenario is not listed:\n%s", got)
	}
}
