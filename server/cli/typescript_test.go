package cli

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func runAndCapture(t *testing.T, args ...string) (output string, status int) {
	var out bytes.Buffer
	status = Run(t.Context(), args, &out, &out)
	return out.String(), status
}

func writeProject(t *testing.T, files map[string]string) string {
	dir := t.TempDir()
	for name, text := range files {
		mustSucceed(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700))
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestCompiledPrograms(t *testing.T) {
	const cases = "testdata/cases/programs/"
	pasted, err := os.ReadFile(cases + "pasted.js.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range []string{
		cases + "typed.ts", cases + "till.service.ts", cases + "two-files/main.js", cases + "async-generator.js",
		filepath.Join(writeProject(t, map[string]string{"pasted.js": string(pasted)}), "pasted.js"),
	} {
		if out, status := runAndCapture(t, "run", file, "--brief"); status != exitOK || !strings.Contains(out, "charged exactly once") {
			t.Errorf("%s: status %d:\n%s", file, status, out)
		}
	}
}

func TestErrorsCiteImportedFiles(t *testing.T) {
	dir := writeProject(t, map[string]string{"main.ts": "import './store'", "store.ts": "type A = 1\n\nthrow new Error('x')"})
	for _, command := range []string{"run", "explore"} {
		if out, _ := runAndCapture(t, command, filepath.Join(dir, "main.ts")); !strings.Contains(out, filepath.Join(dir, "store.ts")+":3: ") {
			t.Errorf("%s:\n%s", command, out)
		}
	}
}
