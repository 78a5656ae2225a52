package repotest

import (
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// mappedFolders are the top folders whose README.md lists their packages.
var mappedFolders = []string{"lessons", "server", "sim", "wasm", "web"}

// column returns the code spans in every column of a page's tables that has one of the headings.
func column(page string, headings ...string) (spans []string) {
	var header []string
	for line := range strings.Lines(page) {
		if !strings.HasPrefix(line, "|") {
			header = nil
			continue
		}
		cells := strings.Split(line, "|")
		if header == nil {
			header = cells
		}
		for i, cell := range cells {
			if i < len(header) && slices.Contains(headings, strings.TrimSpace(header[i])) {
				for _, span := range codeSpan.FindAllStringSubmatch(cell, -1) {
					spans = append(spans, span[1])
				}
			}
		}
	}
	return spans
}

// mapProblems compares a folder with the rows of its README.md. A row that ends in a slash includes
// the packages below it. The folders are walked, because go list omits other modules and the
// packages that build only for the browser.
func mapProblems(t *testing.T, files fs.FS, folder string) (problems []string) {
	t.Helper()
	rows := column(readFile(t, files, folder+"/README.md"), "Package", "Path")
	for _, row := range rows {
		if !exists(files, path.Join(folder, row)) {
			problems = append(problems, fmt.Sprintf("has a row for %s, which does not exist", row))
		}
	}
	for _, file := range sourceFiles(t, files, folder) {
		name, below := strings.CutPrefix(path.Dir(file), folder+"/")
		if !below || path.Ext(file) != ".go" || strings.HasSuffix(name, "test") {
			continue
		}
		covers := func(row string) bool {
			return row == name || strings.HasSuffix(row, "/") && strings.HasPrefix(name+"/", row)
		}
		if !slices.ContainsFunc(rows, covers) {
			problems = append(problems, "needs a row for the package "+name)
			rows = append(rows, name)
		}
	}
	return problems
}

func TestEveryPackageIsOnAMap(t *testing.T) {
	for _, folder := range mappedFolders {
		for _, problem := range mapProblems(t, checkout(), folder) {
			t.Errorf("%s/README.md %s", folder, problem)
		}
	}
}

func TestMapCanary(t *testing.T) {
	files := fstest.MapFS{"sim/README.md": {Data: []byte(
		"| Package | Does |\n| --- | --- |\n| `lock` | `new` |\n| `redis/` | |\n| `gone` | |\n\n| Word |\n| --- |\n| `new` |\n")}}
	for name := range strings.FieldsSeq("doc lock/a lock/deep/a lock/locktest/a lock/testdata/a new/a new/b redis/a redis/resp/a redisx/a") {
		files["sim/"+name+".go"] = &fstest.MapFile{}
	}
	want := []string{
		"has a row for gone, which does not exist",
		"needs a row for the package lock/deep",
		"needs a row for the package new",
		"needs a row for the package redisx",
	}
	if got := mapProblems(t, files, "sim"); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestEveryCommandFileIsOnItsMap(t *testing.T) {
	const folder = "server/cli/"
	files := checkout()
	listed := []string{folder + "cli.go"}
	for _, pattern := range column(readFile(t, files, folder+"README.md"), "Files") {
		found, _ := fs.Glob(files, folder+pattern)
		if len(found) == 0 {
			t.Errorf("%sREADME.md lists %s, which does not exist", folder, pattern)
		}
		listed = append(listed, found...)
	}
	sources, _ := fs.Glob(files, folder+"*.go")
	for _, name := range sources {
		if !strings.HasSuffix(name, "_test.go") && !slices.Contains(listed, name) {
			t.Errorf("%sREADME.md does not list %s", folder, path.Base(name))
		}
	}
}
