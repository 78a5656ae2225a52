package bundle

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"lockstep/server/internal/program/jsscan"
)

// maxSearchedFolders bounds the search of one package for the classes that implement an interface.
const maxSearchedFolders = 2000

var (
	redisName = regexp.MustCompile(`(?i)redis|valkey|redlock`)

	// storeType matches the interfaces that are worth a search for their Redis implementation.
	storeType = regexp.MustCompile(`(?i)store|storage|cache|kv|lock|mutex|adapter|backend|driver|provider|strategy|repository|redis`)

	// storeFile matches the files that may hold that implementation, and testDouble those that only imitate it.
	storeFile  = regexp.MustCompile(`(?i)redis|valkey|lock|mutex|cache`)
	testDouble = regexp.MustCompile(`(?i)\.(test|spec|d)\.|mock|fake|stub|memory|^(__)?tests?(__)?$`)
)

// isAbstract reports whether an import is an abstract class, which a framework cannot construct.
func (r *reach) isAbstract(from *module, ref reference) bool {
	m := r.target(from, ref.request)
	return m != nil && strings.Contains(m.file.Source, "abstract") && jsscan.Tokens(m.file.Source).Contains("abstract", "class", ref.name)
}

// redisImplementation finds the only exported class that implements an imported interface or abstract
// class with Redis. It looks in the interface's package, and then in the importer's.
func (r *reach) redisImplementation(from *module, ref reference) (found reference, ok bool) {
	declaring := r.target(from, ref.request)
	if declaring == nil {
		return found, false
	}
	for _, m := range []*module{declaring, from} {
		var classes []reference
		for _, path := range r.storeFiles(filepath.Dir(m.path)) {
			relative, err := filepath.Rel(filepath.Dir(from.path), path)
			if err != nil || path == from.path {
				continue
			}
			for _, export := range r.implementations(path, ref.name) {
				classes = append(classes, reference{request{"./" + filepath.ToSlash(relative), importKind}, export})
			}
		}
		if len(classes) > 0 {
			return classes[0], len(classes) == 1
		}
	}
	return found, false
}

// implementations returns the exports of a file that implement or extend a type, and use Redis.
func (r *reach) implementations(path, name string) (exports []string) {
	source := r.read(path).file.Source
	if !strings.Contains(source, name) {
		return nil
	}
	t := jsscan.Tokens(source)
	for i := range t {
		export := t.At(i + 1).Text
		if t.Match(i-2, "export", "default", "class") {
			export = "default"
		} else if !t.Match(i-1, "export", "class") {
			continue
		}
		head := t[i:]
		head = head[:max(0, slices.IndexFunc(head, func(token jsscan.Token) bool { return token.Text == "{" }))]
		at := slices.IndexFunc(head, func(token jsscan.Token) bool { return token.Text == "implements" || token.Text == "extends" })
		usesRedis := slices.ContainsFunc(t[i:], func(token jsscan.Token) bool { return token.Kind == jsscan.Name && redisName.MatchString(token.Text) })
		if at >= 0 && head[at:].Contains(name) && usesRedis && !testDouble.MatchString(t.At(i+1).Text) {
			exports = append(exports, export)
		}
	}
	return exports
}

// storeFiles lists the TypeScript files in the package of a folder whose name or folder suggests a
// store. It follows no links.
func (r *reach) storeFiles(dir string) []string {
	dir = r.project.PackageDir(dir)
	paths, known := r.stores[dir]
	for folders, i := []string{dir}, 0; !known && i < min(len(folders), maxSearchedFolders); i++ {
		entries, _ := os.ReadDir(folders[i]) // a folder that cannot be read has none
		for _, entry := range entries {
			switch name := entry.Name(); {
			case name[0] == '.' || name == "node_modules" || name == "dist" || testDouble.MatchString(name):
			case entry.IsDir():
				folders = append(folders, filepath.Join(folders[i], name))
			case entry.Type().IsRegular() && isTypeScriptFile(name) && storeFile.MatchString(filepath.Base(folders[i])+"/"+name):
				paths = append(paths, filepath.Join(folders[i], name))
			}
		}
	}
	r.stores = with(r.stores, dir, paths)
	return paths
}
