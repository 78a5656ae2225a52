package resolver

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"
)

// Config holds the options of a tsconfig.json or jsconfig.json, including those that it inherits.
type Config struct {
	baseURL  string
	paths    map[string][]string
	pathsDir string

	target                         string
	legacyDecorators, defineFields *bool
}

// LegacyDecorators reports whether experimentalDecorators is on.
func (c *Config) LegacyDecorators() bool { return c.legacyDecorators != nil && *c.legacyDecorators }

// DefineFields reports whether useDefineForClassFields is on, which by default depends on target.
func (c *Config) DefineFields() bool {
	if c.defineFields != nil {
		return *c.defineFields
	}
	return c.target == "esnext" || len(c.target) == len("es2022") && c.target >= "es2022"
}

// candidates returns the paths that a specifier may mean, and whether the paths option covers it.
func (c *Config) candidates(specifier string) (paths []string, covered bool) {
	key, star, covered := match(c.paths, specifier)
	if covered {
		paths = within(cmp.Or(c.baseURL, c.pathsDir), substitute(c.paths[key], star))
	}
	if c.baseURL != "" {
		paths = append(paths, filepath.Join(c.baseURL, specifier))
	}
	return paths, covered
}

var configNames = []string{"tsconfig.json", "jsconfig.json", "tsconfig.base.json"}

// Config returns the options for the files in dir.
func (r *Resolver) Config(dir string) *Config {
	if dir = r.nearest(dir, configNames...); dir == "" {
		return &Config{}
	}
	return r.config(filepath.Join(dir, configNames[slices.IndexFunc(configNames, func(name string) bool { return r.has(dir, name) })]))
}

func (r *Resolver) config(file string) *Config {
	c := r.configs[file]
	if c != nil {
		return c
	}
	c = &Config{}
	r.configs[file] = c // a circular chain ends here
	var fields struct {
		Extends         any
		References      []struct{ Path string }
		CompilerOptions struct {
			BaseURL                                         *string
			Target                                          string
			Paths                                           map[string][]string
			ExperimentalDecorators, UseDefineForClassFields *bool
		}
	}
	readJSON(file, &fields)
	dir, options := filepath.Dir(file), fields.CompilerOptions
	// A file that only lists others in its folder, such as tsconfig.app.json, leaves the options to them.
	for _, reference := range slices.Backward(fields.References) {
		if other := filepath.Join(dir, reference.Path); filepath.Dir(other) == dir && filepath.Ext(other) == ".json" {
			c.override(r.config(other))
		}
	}
	for _, base := range targets(fields.Extends, "") {
		if other := r.baseConfig(dir, base); other != "" {
			c.override(r.config(other))
		}
	}
	own := &Config{
		paths: options.Paths, pathsDir: dir, target: strings.ToLower(options.Target),
		legacyDecorators: options.ExperimentalDecorators, defineFields: options.UseDefineForClassFields,
	}
	if options.BaseURL != nil {
		own.baseURL = filepath.Join(dir, *options.BaseURL)
	}
	c.override(own)
	return c
}

func (c *Config) override(other *Config) {
	if other.paths != nil {
		c.paths, c.pathsDir = other.paths, other.pathsDir
	}
	c.baseURL, c.target = cmp.Or(other.baseURL, c.baseURL), cmp.Or(other.target, c.target)
	c.legacyDecorators, c.defineFields = cmp.Or(other.legacyDecorators, c.legacyDecorators), cmp.Or(other.defineFields, c.defineFields)
}

// baseConfig returns the file that extends names, or "" if it is in a package that is not there.
func (r *Resolver) baseConfig(dir, name string) string {
	paths := []string{filepath.Join(dir, name)}
	if !strings.HasPrefix(name, ".") {
		paths = nil
		if pkg := r.localPackage(dir, PackageName(name)); pkg != "" {
			subpath := "." + name[len(PackageName(name)):]
			paths = within(pkg, append(subpathTargets(r.manifest(pkg).Exports, subpath, "require"), subpath))
		}
		for previous := ""; dir != previous; previous, dir = dir, filepath.Dir(dir) {
			paths = append(paths, filepath.Join(dir, "node_modules", name))
		}
	}
	for _, path := range paths {
		for _, file := range []string{path, path + ".json", filepath.Join(path, "tsconfig.json")} {
			if filepath.Ext(file) == ".json" && r.isFile(file) {
				return file
			}
		}
	}
	return ""
}
