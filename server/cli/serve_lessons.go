package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
)

// findLessons resolves --lessons. Like lint, it also accepts the folder that holds lessons/.
func findLessons(dir string) (string, error) {
	if inner := filepath.Join(dir, "lessons"); isFolder(inner) {
		dir = inner
	}
	switch info, err := os.Stat(dir); {
	case isMissing(err):
		return "", usagef("--lessons: no such folder: %s; lockstep new talk NAME creates ./lessons", escape(dir))
	case err == nil && !info.IsDir():
		return "", usagef("--lessons: %s is a file; give its folder, %s", escape(dir), shellQuote(filepath.Dir(dir)))
	}
	return dir, unreadableFolder(dir)
}

// announceLessons names the folder of lessons that the server reads, and those of the others that exist.
func (c *serveCommand) announceLessons(out io.Writer, others ...string) {
	afterSaving := "restart the server"
	if c.reloads() {
		afterSaving = "reload the page"
	}

	used := c.contentData()
	var named []os.FileInfo
	if info, err := os.Stat(used.lessons()); err == nil && used.Data != "" {
		named = append(named, info)
		fmt.Fprintf(out, "Your talks and lessons are read from the folder %s. After saving a file, %s.\n", shellQuote(used.lessons()), afterSaving)
	}
	for _, path := range others {
		info, err := os.Stat(path)
		if err != nil || !info.IsDir() {
			continue
		}
		if !slices.ContainsFunc(named, func(other os.FileInfo) bool { return os.SameFile(info, other) }) {
			named = append(named, info)
			fmt.Fprintf(out, "The folder %[1]s is not in use. To give its talks, restart with --lessons %[1]s\n", shellQuote(path))
		}
	}
}

var problemLine = regexp.MustCompile(`:\d+: `)

// addsProblem reports whether next has a problem that served lacks. One that has only moved to
// another line is not new.
func addsProblem(served, next []string) bool {
	withoutLine := func(problem string) string { return problemLine.ReplaceAllString(problem, ": ") }
	known := make(map[string]bool)
	for _, problem := range served {
		known[withoutLine(problem)] = true
	}
	return slices.ContainsFunc(next, func(problem string) bool { return !known[withoutLine(problem)] })
}
