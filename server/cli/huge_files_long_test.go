//go:build long

package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
)

// It is not parallel, because it counts the bytes that the whole process allocates.
func TestAuthorsHugeFilesAreNotReadWhole(t *testing.T) {
	const size = 2 << 30
	names := strings.Fields("talks.yaml playground.yaml huge.en.md huge.svg code/huge/huge.mjs scenarios/big.yaml scenarios/program.js matrix/X1.yaml habits/huge.yaml phrases/huge.en.yaml")
	files := map[string]string{
		"lessons/shows.en.md":         "# Shows\n\n![Huge](huge.svg)\n",
		"lessons/uses.en.md":          "# Uses\n\n```code\ntitle: Huge\njs: huge/huge.mjs\n```\n",
		"lessons/scenarios/uses.yaml": "id: uses\ntitle: Uses\ncluster: {single: {}}\nclients: [{id: A}]\nprogram_file: program.js\n",
	}
	for _, name := range names {
		files["lessons/"+name] = "<svg>" // an image's type is checked before its size
	}
	dir := writeProject(t, files)
	for _, name := range names {
		mustSucceed(t, os.Truncate(filepath.Join(dir, "lessons", name), size))
	}
	var out strings.Builder
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	err := execute(&environment{ctx: t.Context(), stdout: &out, stderr: &out}, []string{"lint", dir})
	runtime.ReadMemStats(&after)
	if allocated := after.TotalAlloc - before.TotalAlloc; err == nil || allocated >= size {
		t.Errorf("lint allocated %d MiB, and returned %v", allocated>>20, err)
	}
	for _, name := range names {
		if !regexp.MustCompile(strings.TrimPrefix(name, "scenarios/") + `.* \d+ [KM]iB`).MatchString(out.String()) {
			t.Errorf("no message gives the limit for %s:\n%s", name, &out)
		}
	}
}
