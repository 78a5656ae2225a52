package cli

import (
	"path/filepath"
	"slices"
	"strings"
)

var globEscaper = strings.NewReplacer(`\`, `\\`, `[`, `\[`, `]`, `\]`, `*`, `\*`, `?`, `\?`)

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
