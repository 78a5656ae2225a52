package cli

import (
	"path/filepath"
	"slices"
	"strings"
)

var globEscaper = strings.NewReplacer(`\`, `\\`, `[`, `\[`, `]`, `\]`, `*`, `\*`, `?`, `\?`)

// excludePatterns returns the .gitignore patterns for the values of --exclude in a folder. A value
// can also be a path as a report prints it: it starts at the current folder instead of the searched
// one, has the system's separators, and does not escape its brackets.
func excludePatterns(folder string, values []string) (patterns []string) {
	root, _ := filepath.Abs(folder) // without a working directory, no path is inside it
	for _, value := range values {
		if strings.Contains(value, `\]`) { // from [globEscaper], so its backslashes are not separators
			patterns = append(patterns, value)
			continue
		}
		readings := []string{filepath.ToSlash(value)}
		absolute, _ := filepath.Abs(value)
		if inside, err := filepath.Rel(root, absolute); err == nil && filepath.IsLocal(inside) && inside != "." {
			readings = append(readings, "/"+filepath.ToSlash(inside))
			if strings.HasSuffix(readings[0], "/") {
				readings[1] += "/"
			}
		}
		for _, pattern := range readings {
			patterns = append(patterns, pattern, literalBrackets(pattern))
		}
	}
	return patterns
}

// commandWithout returns a command line with an --exclude flag for each of the files. It leaves out the
// values of --env, which may be secrets.
func (p *checkPrinter) commandWithout(args, files []string) string {
	var flags []string
	for _, file := range files {
		for _, folder := range p.folders {
			if inside, err := filepath.Rel(folder, file); err == nil && filepath.IsLocal(inside) {
				flags = append(flags, "--exclude", "/"+globEscaper.Replace(filepath.ToSlash(inside)))
			}
		}
	}
	end := slices.Index(args, "--")
	if end < 0 {
		end = len(args)
	}
	words := []string{"lockstep"}
	for _, arg := range slices.Concat(args[:end], flags, args[end:]) {
		if setting := strings.TrimPrefix(arg, "--env="); slices.Contains(p.command.Env, setting) {
			_, value, _ := strings.Cut(setting, "=")
			arg = strings.TrimSuffix(arg, value) + "VALUE"
		}
		words = append(words, shellQuote(arg))
	}
	return strings.Join(words, " ")
}
