package lint_test

import (
	"cmp"
	"fmt"
	"maps"
	"strings"
	"testing"
	"testing/fstest"

	"lockstep/internal/testenv"
	"lockstep/server/lint"
)

func toFS(c course) fstest.MapFS {
	tree := make(fstest.MapFS)
	for name, text := range c {
		tree[name] = &fstest.MapFile{Data: []byte(text)}
	}
	return tree
}

func TestCheckFolder(t *testing.T) {
	builtIn, disk := toFS(validCourse(t)), toFS(course{
		"My Notes.md": "![](a.gif) http://a.test [b](b.txt)\n[c](LICENSE)", "a.gif": "GIF89a", "b.txt": "b",
		"bad one.md": "a\n\xcb\xf8", "README.md": "a", ".git/a.md": "a", "stray.yaml": "id: a",
	})
	tree := maps.Clone(builtIn)
	maps.Copy(tree, disk)
	places := func(list []lint.Problem) string {
		var names []string
		for _, p := range list {
			names = append(names, strings.TrimSuffix(fmt.Sprintf("%s:%d", p.File, p.Line), ":0"))
		}
		return strings.Join(names, ",")
	}
	for only, want := range map[string][4]string{ // read, skipped, warnings, problems
		"":            {"My Notes.md,a.gif,bad one.md", ".git,README.md,b.txt,stray.yaml", "My Notes.md:1,My Notes.md:2", "bad one.md:2"},
		"My Notes.md": {"My Notes.md", "", "My Notes.md:1,My Notes.md:2", ""},
		"bad one.md":  {"bad one.md", "", "", "bad one.md:2"},
		"README.md":   {"README.md", "", "README.md:1", ""},
		"b.txt":       {"", "b.txt", "", "bad one.md:2"},
	} {
		r, err := lint.CheckFolder(lint.Folder{Disk: disk, BuiltIn: builtIn, Tree: tree, Only: only})
		if err != nil {
			t.Fatal(err)
		}
		if got := [4]string{places(r.Read), places(r.Skipped), places(r.Warnings), places(r.Problems)}; got != want {
			t.Errorf("only %q: got %q, want %q", only, got, want)
		}
	}
}

// The exercise's starter passes, so it is reported whenever its lesson's programs are run.
func TestBuiltInProgramsRunOnlyIfAffected(t *testing.T) {
	testenv.Long(t)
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
