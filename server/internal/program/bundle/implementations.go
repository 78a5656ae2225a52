package bundle

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"lockstep/server/internal/program/jsscan"
)

var (
	redisName = regexp.MustCompile(`(?i)redis|valkey`)

	// storeType matches the interfaces that are worth a search for their Redis implementation.
	storeType = regexp.MustCompile(`(?i)store|storage|cache|kv|lock|mutex|adapter|backend|driver|provider|strategy|repository`)
)

// redisImplementation finds the only exported class named after Redis that implements an imported
// interface. It looks in the files named after Redis beside the interface and one folder down.
func (r *reach) redisImplementation(from *module, ref reference) (found reference, ok bool) {
	declaring := r.target(from, ref.request)
	if declaring == nil {
		return found, false
	}
	count := 0
	for _, path := range redisFiles(filepath.Dir(declaring.path), 1) {
		t := jsscan.Tokens(r.read(path).file.Source)
		for i := range t {
			if !t.Match(i, "export", "class") || !redisName.MatchString(t.At(i+2).Text) {
				continue
			}
			head := t[i:]
			head = head[:max(0, slices.IndexFunc(head, func(token jsscan.Token) bool { return token.Text == "{" }))]
			if at := slices.IndexFunc(head, func(token jsscan.Token) bool { return token.Text == "implements" }); at < 0 || !head[at:].Contains(ref.name) {
				continue
			}
			if relative, err := filepath.Rel(filepath.Dir(from.path), path); err == nil && path != from.path {
				found = reference{request{"./" + filepath.ToSlash(relative), importKind}, t[i+2].Text}
				count++
			}
		}
	}
	return found, count == 1
}

// redisFiles lists the TypeScript files whose name or folder mentions Redis. It follows no links.
func redisFiles(dir string, depth int) (paths []string) {
	entries, _ := os.ReadDir(dir) // a folder that cannot be read has none
	for _, entry := range entries {
		switch name, path := entry.Name(), filepath.Join(dir, entry.Name()); {
		case entry.IsDir() && depth > 0 && name != "node_modules":
			paths = append(paths, redisFiles(path, depth-1)...)
		case entry.Type().IsRegular() && isTypeScriptFile(name) && !strings.Contains(name, ".test.") && !strings.Contains(name, ".spec.") && redisName.MatchString(filepath.Base(dir)+"/"+name):
			paths = append(paths, path)
		}
	}
	return paths
}
