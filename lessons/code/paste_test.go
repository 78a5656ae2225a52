//go:build samples

package code_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// The parts that lessons show must compile in a module that has no Lockstep packages.
func TestGoSamplesCompileWhenPasted(t *testing.T) {
	t.Parallel()
	module := t.TempDir()
	paste := func(from, to string, edit func(string) string) {
		text, err := os.ReadFile(from)
		must(t, err)
		to = filepath.Join(module, to)
		must(t, os.MkdirAll(filepath.Dir(to), 0o755))
		must(t, os.WriteFile(to, []byte(edit(string(text))), 0o644))
	}
	for _, name := range []string{"go.mod", "go.sum"} {
		paste("../../"+name, name, func(s string) string { return strings.Replace(s, "module lockstep", "module pasted", 1) })
	}
	samples, err := filepath.Glob("*/*.go")
	if err != nil || len(samples) == 0 {
		t.Fatalf("no samples: %v", err)
	}
	part := regexp.MustCompile(`(?ms)^// part .*?^// end\n`)
	for _, name := range samples {
		paste(name, strings.TrimSuffix(name, ".go")+"/sample.go", func(s string) string {
			return "package sample\n" + strings.Join(part.FindAllString(s, -1), "")
		})
	}
	build := exec.CommandContext(t.Context(), "go", "build", "./...")
	build.Dir = module
	if out, err := build.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}
