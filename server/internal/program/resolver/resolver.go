// Package resolver finds the source file behind an import in a checkout that has been neither
// installed nor built. It follows tsconfig.json, the imports and exports of package.json, and
// workspaces. Installed packages are not its job.
package resolver

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// Resolver reads each folder and manifest once. It is not safe for concurrent use.
type Resolver struct {
	folders    map[string]map[string]fs.FileMode // the types of each folder's entries
	manifests  map[string]*manifest              // by folder
	configs    map[string]*Config                // by file
	workspaces map[string]map[string]string      // by root: the folder of each package
}

// New returns a resolver that has read nothing yet.
func New() *Resolver {
	return &Resolver{
		folders: make(map[string]map[string]fs.FileMode), manifests: make(map[string]*manifest),
		configs: make(map[string]*Config), workspaces: make(map[string]map[string]string),
	}
}

// Resolve returns the real path of the file that a file in dir imports, or "". condition is
// "import" or "require".
func (r *Resolver) Resolve(dir, specifier, condition string) string {
	file := r.resolve(dir, specifier, condition)
	if file == "" {
		return ""
	}
	file, _ = filepath.EvalSymlinks(file)
	return file
}

func (r *Resolver) resolve(dir, specifier, condition string) string {
	if specifier == "." || specifier == ".." || strings.HasPrefix(specifier, "./") || strings.HasPrefix(specifier, "../") {
		path := filepath.Join(dir, specifier)
		if strings.HasSuffix(specifier, "/") || strings.HasSuffix(specifier, ".") {
			return r.folderEntry(path)
		}
		return r.source(path)
	}
	pkg := r.PackageDir(dir)
	paths, _ := r.Config(dir).candidates(specifier)
	if file := r.first(paths); file != "" {
		return file
	}
	if strings.HasPrefix(specifier, "#") {
		paths = within(pkg, subpathTargets(r.manifest(pkg).Imports, specifier, condition))
	}
	aliases := r.manifest(pkg).ModuleAliases
	for _, alias := range slices.Sorted(maps.Keys(aliases)) {
		if rest, ok := strings.CutPrefix(specifier+"/", alias+"/"); ok {
			paths = append(paths, filepath.Join(pkg, aliases[alias], rest))
		}
	}
	if file := r.first(paths); file != "" {
		return file
	}
	if file := r.inWorkspace(dir, specifier, condition); file != "" {
		return file
	}
	return r.first(conventionalPaths(pkg, specifier))
}

// IsInstalled reports whether the files in dir can import any installed package.
func (r *Resolver) IsInstalled(dir string) bool {
	return r.nearest(dir, "node_modules", ".pnp.cjs") != ""
}

// IsAlias reports whether the paths option of tsconfig.json covers a specifier.
func (r *Resolver) IsAlias(dir, specifier string) bool {
	_, covered := r.Config(dir).candidates(specifier)
	return covered
}

// conventionalPaths covers the aliases that frameworks define in generated or executable files.
// None of these prefixes can start the name of a package.
func conventionalPaths(pkg, specifier string) []string {
	for prefix, folders := range map[string][]string{
		"@/": {"src", "", "app"}, "~/": {"src", "", "app"}, "#/": {"src", ""}, "~~/": {""}, "@@/": {""}, "$lib/": {"src/lib"}, "src/": {"src"},
	} {
		if rest, ok := strings.CutPrefix(specifier, prefix); ok {
			for i := range folders {
				folders[i] = filepath.Join(pkg, folders[i], rest)
			}
			return folders
		}
	}
	return nil
}

func within(dir string, paths []string) (joined []string) {
	for _, path := range paths {
		if path != "" {
			joined = append(joined, filepath.Join(dir, path))
		}
	}
	return joined
}

func (r *Resolver) first(paths []string) string {
	for _, path := range paths {
		if file := r.source(path); file != "" {
			return file
		}
	}
	return ""
}

// outputFolders hold what a build makes from the sources.
var outputFolders = strings.Fields("dist build lib out esm cjs es mjs commonjs types")

// source returns the file that a path means. For a path in the output of a build that has not
// run, that is the file from which it would be built.
func (r *Resolver) source(path string) string {
	if file := r.fileOrFolder(path); file != "" {
		return file
	}
	pkg := r.PackageDir(filepath.Dir(path))
	inside, err := filepath.Rel(pkg, path)
	parts := strings.Split(filepath.ToSlash(inside), "/")
	for err == nil && len(parts) > 1 && slices.Contains(outputFolders, parts[0]) {
		parts = parts[1:]
		for _, folder := range []string{"src", "", "lib", "source"} {
			if file := r.fileOrFolder(filepath.Join(pkg, folder, filepath.Join(parts...))); file != "" {
				return file
			}
		}
	}
	return ""
}

func (r *Resolver) fileOrFolder(path string) string {
	if file := r.file(path); file != "" {
		return file
	}
	return r.folderEntry(path)
}

var (
	extensions = []string{".tsx", ".ts", ".jsx", ".js", ".json", ".mts", ".mjs", ".cts", ".cjs"}
	compiledTo = []string{".d.ts", ".d.mts", ".d.cts", ".js", ".jsx", ".mjs", ".cjs"}
)

func (r *Resolver) file(path string) string {
	if r.isFile(path) && !slices.ContainsFunc(compiledTo[:3], func(ending string) bool { return strings.HasSuffix(path, ending) }) {
		return path
	}
	stems := []string{path}
	for _, ending := range compiledTo {
		if stem, ok := strings.CutSuffix(path, ending); ok {
			stems = append(stems, stem)
		}
	}
	for _, stem := range stems {
		for _, extension := range extensions {
			if r.isFile(stem + extension) {
				return stem + extension
			}
		}
	}
	return ""
}

func (r *Resolver) folderEntry(dir string) string {
	if len(r.entries(dir)) == 0 {
		return ""
	}
	for _, path := range within(dir, []string{r.manifest(dir).Main, "index"}) {
		if file := r.file(path); file != "" {
			return file
		}
	}
	if r.has(dir, "package.json") {
		return r.file(filepath.Join(dir, "src", "index"))
	}
	return ""
}

func (r *Resolver) entries(dir string) map[string]fs.FileMode {
	entries, ok := r.folders[dir]
	if !ok {
		entries = make(map[string]fs.FileMode)
		if info, err := os.Stat(dir); err == nil && info.IsDir() { // opening a named pipe would block
			list, _ := os.ReadDir(dir) // an unreadable folder counts as empty
			for _, entry := range list {
				entries[entry.Name()] = entry.Type()
			}
		}
		r.folders[dir] = entries
	}
	return entries
}

func (r *Resolver) has(dir, name string) bool {
	_, ok := r.entries(dir)[name]
	return ok
}

func (r *Resolver) isFile(path string) bool {
	mode, ok := r.entries(filepath.Dir(path))[filepath.Base(path)]
	if mode&fs.ModeSymlink != 0 {
		info, err := os.Stat(path)
		return err == nil && !info.IsDir()
	}
	return ok && !mode.IsDir()
}

// nearest returns the closest folder, from dir upwards, that has one of the names, or "".
func (r *Resolver) nearest(dir string, names ...string) string {
	for previous := ""; dir != previous; previous, dir = dir, filepath.Dir(dir) {
		if slices.ContainsFunc(names, func(name string) bool { return r.has(dir, name) }) {
			return dir
		}
	}
	return ""
}
