// Package manifest finds out which version of a package a JavaScript project uses, from
// node_modules, package.json and the lockfiles of npm, Yarn, pnpm and Bun. It works in a
// checkout with nothing installed. A file that is missing or damaged says nothing.
package manifest

import (
	"cmp"
	"encoding/json"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml"
)

const (
	maxManifestBytes = 1 << 20
	maxLockfileBytes = 32 << 20
)

// Reader answers questions about the folders of a project, and reads each manifest once.
type Reader struct{ folders map[string]*folder }

// NewReader returns a reader that has read nothing yet.
func NewReader() *Reader { return &Reader{folders: make(map[string]*folder)} }

// folder holds what the manifests in one folder declare.
type folder struct {
	path         string
	parent       *folder // nil at the root of the repository or of the file system
	isPackage    bool
	name         string
	dependencies map[string]string
	overrides    map[string]string
	catalogs     map[string]map[string]string // the unnamed one is "default"
}

// catalogs are the fields with which pnpm, Yarn and Bun share versions in a workspace.
type catalogs struct {
	Catalog  map[string]string            `json:"catalog"`
	Catalogs map[string]map[string]string `json:"catalogs"`
}

func (r *Reader) folder(dir string) *folder {
	if f, ok := r.folders[dir]; ok {
		return f
	}
	f := &folder{path: dir, dependencies: map[string]string{}, overrides: map[string]string{}, catalogs: map[string]map[string]string{}}
	r.folders[dir] = f
	if _, err := os.Lstat(filepath.Join(dir, ".git")); err != nil && filepath.Dir(dir) != dir {
		f.parent = r.folder(filepath.Dir(dir))
	}
	var manifest struct {
		catalogs
		Name                                                                  string
		Dependencies, OptionalDependencies, DevDependencies, PeerDependencies map[string]string
		Overrides, Resolutions                                                map[string]string
		Pnpm                                                                  struct{ Overrides map[string]string }
		Workspaces                                                            catalogs
	}
	f.isPackage = readJSON(filepath.Join(dir, "package.json"), &manifest)
	f.name = manifest.Name
	// Later ones win. A peer dependency is a wide range, which the others narrow.
	for _, list := range []map[string]string{manifest.PeerDependencies, manifest.DevDependencies, manifest.OptionalDependencies, manifest.Dependencies} {
		maps.Copy(f.dependencies, list)
	}
	for _, list := range []map[string]string{manifest.Overrides, manifest.Resolutions, manifest.Pnpm.Overrides} {
		maps.Copy(f.overrides, list)
	}
	f.addCatalogs(manifest.catalogs)
	f.addCatalogs(manifest.Workspaces)
	for _, name := range []string{"pnpm-workspace.yaml", ".yarnrc.yml"} {
		var settings struct {
			Catalog   map[string]string
			Catalogs  map[string]map[string]string
			Overrides map[string]string
		}
		if text := readFile(filepath.Join(dir, name), maxManifestBytes); text != "" && yaml.Unmarshal([]byte(text), &settings) == nil {
			f.addCatalogs(catalogs{settings.Catalog, settings.Catalogs})
			maps.Copy(f.overrides, settings.Overrides)
		}
	}
	return f
}

func (f *folder) addCatalogs(c catalogs) {
	maps.Copy(f.catalogs, c.Catalogs)
	if c.Catalog != nil {
		f.catalogs["default"] = c.Catalog
	}
}

// readFile returns the text of a regular file, or "". Reading a named pipe could block forever.
func readFile(file string, limit int64) string {
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() || info.Size() > limit {
		return ""
	}
	f, err := os.Open(file)
	if err != nil {
		return ""
	}
	defer f.Close()
	var text strings.Builder
	if _, err := io.Copy(&text, io.LimitReader(f, limit)); err != nil {
		return ""
	}
	return strings.TrimPrefix(text.String(), "\ufeff")
}

// readJSON skips a field of another type, such as workspaces as a list.
func readJSON(file string, value any) bool {
	err := json.Unmarshal([]byte(readFile(file, maxManifestBytes)), value)
	_, skipped := err.(*json.UnmarshalTypeError)
	return err == nil || skipped
}

// Dependencies lists the packages that the manifests in dir and above it declare, nearest first.
func (r *Reader) Dependencies(dir string) (names []string) {
	for f := r.folder(dir); f != nil; f = f.parent {
		names = append(names, slices.Sorted(maps.Keys(f.dependencies))...)
	}
	return names
}

// requirement is what the manifests ask for under one name.
type requirement struct {
	name     string
	target   string  // the package's real name, which differs for an alias
	written  string  // as in package.json, and as Yarn's lockfile repeats it
	versions string  // the range, after overrides, catalogs and aliases
	owner    *folder // the nearest that declares it, or nil
}

func (r *Reader) requirement(dir, name string) requirement {
	q := requirement{name: name, target: name}
	var override string
	for f := r.folder(dir); f != nil; f = f.parent {
		if written, ok := f.dependencies[name]; ok && q.owner == nil {
			q.owner, q.written = f, written
		}
		if forced := cmp.Or(f.overrides[name], f.overrides["**/"+name]); !strings.HasPrefix(forced, "$") {
			override = cmp.Or(forced, override)
		}
	}
	q.versions = cmp.Or(override, q.written)
	if catalog, ok := strings.CutPrefix(q.versions, "catalog:"); ok {
		q.versions = ""
		for f := r.folder(dir); f != nil && q.versions == ""; f = f.parent {
			q.versions = f.catalogs[cmp.Or(catalog, "default")][name]
		}
	}
	if alias, ok := strings.CutPrefix(q.versions, "npm:"); ok {
		if at := strings.LastIndex(alias, "@"); at > 0 {
			q.target, q.versions = alias[:at], alias[at+1:]
		} else if _, _, isRange := majors(alias); isRange {
			q.versions = alias
		} else {
			q.target, q.versions = alias, "*"
		}
	}
	return q
}

// Target returns the package that a file in dir gets by importing name: name itself, unless
// a manifest makes it an alias, as "npm:iovalkey@0.3" does.
func (r *Reader) Target(dir, name string) string { return r.requirement(dir, name).target }

// Major returns the major version that a file in dir gets by importing name. An installed copy
// decides, then a range within one major version, and then the lockfile. A wider range without
// a lockfile means its highest version, as in a new installation, which is at most newest.
func (r *Reader) Major(dir, name string, newest int) (major int, ok bool) {
	q := r.requirement(dir, name)
	if major, ok = r.installed(dir, q); ok {
		return major, true
	}
	lowest, highest, isRange := majors(q.versions)
	if isRange && lowest == highest {
		return lowest, true
	}
	for f := r.folder(dir); f != nil; f = f.parent {
		if major, ok = f.locked(q); ok {
			return major, true
		}
	}
	return max(lowest, min(highest, newest)), isRange
}

// Release returns the series of compatible versions that a file in dir gets by importing name: the
// major version, or 0.MINOR if the range names one. newest is as for [Reader.Major].
func (r *Reader) Release(dir, name string, newest int) (release string, ok bool) {
	major, ok := r.Major(dir, name, newest)
	if match := unstable.FindStringSubmatch(r.requirement(dir, name).versions); major == 0 && match != nil {
		return match[1], ok
	}
	return strconv.Itoa(major), ok
}

// Declares reports whether the manifests in dir or above it ask for a package.
func (r *Reader) Declares(dir, name string) bool { return r.requirement(dir, name).owner != nil }

// Installed reports whether a file in dir finds the package in node_modules.
func (r *Reader) Installed(dir, name string) bool {
	_, ok := r.installed(dir, r.requirement(dir, name))
	return ok
}

func (r *Reader) installed(dir string, q requirement) (major int, ok bool) {
	for f := r.folder(dir); f != nil; f = f.parent {
		// Folders above the project can hold leftovers, such as ~/node_modules.
		var manifest struct{ Version string }
		if (f.isPackage || q.owner == nil) && readJSON(filepath.Join(f.path, "node_modules", q.name, "package.json"), &manifest) {
			return leadingNumber(manifest.Version)
		}
	}
	return 0, false
}
