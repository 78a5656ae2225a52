package cli

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// expandWildcards replaces each path that has * or ? with its matches, because the shells of
// Windows leave that to the program. A path that matches nothing stays, and is reported as missing.
func expandWildcards(paths []string) (expanded []string, err error) {
	for _, path := range paths {
		var matches []string
		if _, err := os.Lstat(path); err != nil && strings.ContainsAny(path, "*?") {
			if strings.Contains(path, "**") {
				return nil, usagef("%s: ** is not supported; name a folder, which is searched with its subfolders", escape(path))
			}
			matches, _ = filepath.Glob(literalBrackets(path)) // a malformed pattern matches nothing
			matches = slices.DeleteFunc(matches, func(match string) bool { return isHiddenFrom(path, match) })
		}
		if len(matches) == 0 {
			matches = []string{path}
		}
		expanded = append(expanded, matches...)
	}
	return expanded, nil
}

// literalBrackets returns a pattern in which brackets match themselves, as in app/[id]/*.ts.
func literalBrackets(pattern string) string { return strings.ReplaceAll(pattern, "[", "[[]") }

// isHiddenFrom reports whether a wildcard matched a name's leading dot, which it does in no Unix shell.
func isHiddenFrom(pattern, match string) bool {
	for ; pattern != filepath.Dir(pattern); pattern, match = filepath.Dir(pattern), filepath.Dir(match) {
		if strings.HasPrefix(filepath.Base(match), ".") && !strings.HasPrefix(filepath.Base(pattern), ".") {
			return true
		}
	}
	return false
}
