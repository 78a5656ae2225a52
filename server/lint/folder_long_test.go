//go:build long

package lint_test

import (
	"cmp"
	"maps"
	"strings"
	"testing"

	"lockstep/server/lint"
)

// The exercise's starter passes, so it is reported whenever its lesson's programs are run.
func TestBuiltInProgramsRunOnlyIfAffected(t *testing.T) {
	exercise := func(id string) string {
		return "```exercise\nid: " + id + "\ntitle: T\nask: Fix it.\nscenario: first-lock\nstarter: works.mjs\nsolution: works.mjs\n" +
			"checks: [{name: N, goal: writes(A)}]\n```\n"
	}
	builtIn := validCourse(t)
	builtIn["code/works.mjs"] = "import { work } from 'lockstep';\nawait work();\n"
	builtIn["second.en.md"] = exercise("built-in")
	for _, tt := range []struct {
		name, file, text string
		treeName         string // the name that loaders use, if it differs from the file's
		want             string
	}{
		{"added lesson", "mine.md", exercise("mine"), "", "mine"},
		{"replaced program", "code/works.mjs", builtIn["code/works.mjs"] + "\n", "", "built-in"},
		{"identical copy", "second.en.md", builtIn["second.en.md"], "", "built-in"},
		{"added driver", "code/drivers/works.mjs", "// scenario: first-lock\n", "", "built-in"},
		{"scenario replaced by a .yml file", "scenarios/first-lock.yml", builtIn["scenarios/first-lock.yaml"] + "\n", "scenarios/first-lock.yaml", "built-in"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			tree := maps.Clone(builtIn)
			tree[cmp.Or(tt.treeName, tt.file)] = tt.text
			r, err := lint.CheckFolder(lint.Folder{Disk: toFS(course{tt.file: tt.text}), BuiltIn: toFS(builtIn), Tree: toFS(tree)})
			if err != nil {
				t.Fatal(err)
			}
			if want := "the starter code of " + tt.want + " already passes"; len(r.Problems) != 1 || !strings.Contains(r.Problems[0].Text, want) {
				t.Errorf("got %v, want only %q", r.Problems, want)
			}
		})
	}
}
