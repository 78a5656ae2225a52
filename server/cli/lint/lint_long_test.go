//go:build long

package lint_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"lockstep/sim/testing/golden"
)

// Each file in testdata/wrong introduces one mistake into the valid course and gives the
// expected output in its "want" section. An "edit FILE" section holds the old text, a line
// with =>, and the new text. Other sections add or replace files.
func TestCanaries(t *testing.T) {
	files, err := filepath.Glob("testdata/wrong/*.txtar")
	if err != nil || len(files) == 0 {
		t.Fatalf("no canaries: %v", err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txtar"), func(t *testing.T) {
			t.Parallel()
			a, err := txtar.ParseFile(file)
			if err != nil {
				t.Fatal(err)
			}
			c := validCourse(t)
			i := slices.IndexFunc(a.Files, func(f txtar.File) bool { return f.Name == "want" })
			for _, f := range a.Files {
				if name, ok := strings.CutPrefix(f.Name, "edit "); ok {
					old, new, _ := strings.Cut(string(f.Data), "=>\n")
					c.edit(t, name, strings.TrimSuffix(old, "\n"), strings.TrimSuffix(new, "\n"))
				} else if f.Name != "want" {
					c[f.Name] = string(f.Data)
				}
			}
			got := formatProblems(c.check(t))
			if got == "" {
				t.Fatal("no problem was reported")
			}
			if golden.Updating() {
				a.Files[i].Data = []byte(got)
				if err := os.WriteFile(file, txtar.Format(a), 0o644); err != nil {
					t.Fatal(err)
				}
			}
			if want := string(a.Files[i].Data); maskCatalogLines(got) != maskCatalogLines(want) {
				t.Errorf("got\n%s\nwant\n%s", got, want)
			}
		})
	}
}

var builtinCatalogLine = regexp.MustCompile(`(phrases/(?:site|glossary)\.\w+\.yaml):\d+`)

// maskCatalogLines hides line numbers in built-in catalogs, which move with every edit.
func maskCatalogLines(s string) string { return builtinCatalogLine.ReplaceAllString(s, "$1:N") }

// Each missing required part is reported.
func TestRequiredParts(t *testing.T) {
	fenced := func(kind, with string) *regexp.Regexp {
		return regexp.MustCompile("(?m)^```" + kind + "\n(?:[^`].*\n)*" + with + "(?:[^`].*\n)*```\n")
	}
	for _, tt := range []struct {
		name, new string
		old       *regexp.Regexp
		want      string
	}{
		{"steps", "", regexp.MustCompile(`(?m)^steps: .*\n`), "a worked example: a scene with steps and a matching list"},
		{"stops", "", regexp.MustCompile(`(?m)^stops:\n  - .*\n`), "a scene with stops"},
		{"prediction", "", fenced("predict", ""), "a prediction"},
		{"quiz", "", fenced("quiz", ""), "a quiz"},
		{"break", "", fenced("challenge", "kind: break\n"), "a challenge of kind break"},
		{"repair", "", fenced("challenge", "kind: repair\n"), "a challenge of kind repair"},
		{"code", "", fenced("code", ""), "a code block"},
		{"summary", "{#other}", regexp.MustCompile(`\{#in-short\}`), "a summary: a heading ## In short {#in-short}"},
		{"reading", "\n\n- ", regexp.MustCompile(`\n## .* \{#read-on\}\n|, \[[^\]]*\]\(first#read-on\)`), "a reading list: a heading ## Further reading {#read-on}"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			c := validCourse(t)
			c.editAll(t, "first", tt.old, tt.new)
			if got, want := formatProblems(c.check(t)), "first.en.md:1: the lesson needs "+tt.want+"\n"; got != want {
				t.Errorf("got\n%s\nwant\n%s", got, want)
			}
		})
	}
}
