package lint_test

import (
	"crypto/sha256"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/rogpeppe/go-internal/txtar"

	"lockstep/internal/testenv"
	"lockstep/lessons"
	"lockstep/server/lint"
)

var update = flag.Bool("update", false, "rewrite the expected output of the canaries")

// course maps file names to their content.
type course map[string]string

// validCourse returns a course with one lesson, the built-in phrases and a few built-in
// scenarios.
func validCourse(t *testing.T) course {
	t.Helper()
	a, err := txtar.ParseFile("testdata/good.txtar")
	if err != nil {
		t.Fatal(err)
	}
	c := make(course)
	names, err := fs.Glob(lessons.FS, "phrases/*.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range append(names, "scenarios/first-lock.yaml", "scenarios/setnx-crash.yaml", "scenarios/setnx-forever.yaml") {
		b, err := fs.ReadFile(lessons.FS, name)
		if err != nil {
			t.Fatal(err)
		}
		c[name] = string(b)
	}
	for _, f := range a.Files {
		c[f.Name] = string(f.Data)
	}
	return c
}

// edit replaces a string that must occur exactly once in a file.
func (c course) edit(t *testing.T, file, old, new string) {
	t.Helper()
	if n := strings.Count(c[file], old); n != 1 {
		t.Fatalf("%s has %d occurrences, want 1, of\n%s", file, n, old)
	}
	c[file] = strings.Replace(c[file], old, new, 1)
}

// editAll replaces a pattern in every language of a lesson.
func (c course) editAll(t *testing.T, slug string, old *regexp.Regexp, new string) {
	t.Helper()
	for _, lang := range []string{"en", "ms", "zh"} {
		file := slug + "." + lang + ".md"
		if !old.MatchString(c[file]) {
			t.Fatalf("%s does not match %s", file, old)
		}
		c[file] = old.ReplaceAllString(c[file], new)
	}
}

// check lints the course, after replacing SOURCE in each translation with the digest of its
// English file.
func (c course) check(t *testing.T) *lint.Report {
	t.Helper()
	tree := make(fstest.MapFS)
	for name, text := range c {
		slug, _, _ := strings.Cut(name, ".")
		digest := fmt.Sprintf("%x", sha256.Sum256([]byte(c[slug+".en.md"])))[:12]
		tree[name] = &fstest.MapFile{Data: []byte(strings.Replace(text, "SOURCE", digest, 1))}
	}
	report, err := lint.Check(tree)
	if err != nil {
		t.Fatal(err)
	}
	return report
}

// formatProblems returns the report's problems, one per line.
func formatProblems(r *lint.Report) string {
	var b strings.Builder
	for _, p := range r.Problems {
		b.WriteString(p.String() + "\n")
	}
	return b.String()
}

func TestValidCourse(t *testing.T) {
	r := validCourse(t).check(t)
	if got := formatProblems(r); got != "" {
		t.Error(got)
	}
	want := lint.Report{Lessons: 1, Languages: 3, Scenes: 1, Predictions: 1, Quizzes: 1, Challenges: 2, Links: 21, Scenarios: 3, Terms: 1}
	if got := *r; fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

// Each file in testdata/wrong introduces one mistake into the valid course and gives the
// expected output in its "want" section. An "edit FILE" section holds the old text, a line
// with =>, and the new text. Other sections add or replace files.
func TestCanaries(t *testing.T) {
	testenv.Long(t)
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
			if *update {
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
	testenv.Long(t)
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

// The check-up lesson needs no code block, because it draws on the other lessons' code.
func TestExemptLesson(t *testing.T) {
	c := validCourse(t)
	for _, lang := range []string{"en", "ms", "zh"} {
		c["check-up."+lang+".md"] = strings.Replace(c["first."+lang+".md"], "order: 1\n", "order: 2\n", 1)
	}
	c.editAll(t, "check-up", regexp.MustCompile("(?s)```code\n.*?```\n"), "")
	if got := formatProblems(c.check(t)); got != "" {
		t.Error(got)
	}
}

// Two lessons cannot have the same order.
func TestDuplicateOrder(t *testing.T) {
	c := validCourse(t)
	for _, lang := range []string{"en", "ms", "zh"} {
		c["second."+lang+".md"] = c["first."+lang+".md"]
	}
	if got, want := formatProblems(c.check(t)), "second.en.md:1: order 1 is already used by first.en.md; give each lesson a unique order\n"; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
