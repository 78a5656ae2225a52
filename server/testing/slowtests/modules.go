package main

import (
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"
)

// allSuites has every build tag, so that the imports of the slow tests count too.
const allSuites = "long,redis,samples,languages,browser"

// filesWithOtherModules returns the source files whose modules have other versions than in a commit.
// It reports false if go.mod has changed in another way, such as the version of Go.
func filesWithOtherModules(base string) (files []string, ok bool) {
	released, err := output("git", "show", base+":./go.mod")
	if err != nil {
		return nil, false
	}
	current, err := os.ReadFile("go.mod")
	if err != nil {
		return nil, false
	}
	modules, ok := replacedRequirements([]byte(released), current)
	if !ok || len(modules) == 0 {
		return nil, ok
	}

	packages, err := listPackages()
	return filesUsing(modules, packages), err == nil
}

// replacedRequirements returns the modules that one go.mod requires, and a later one drops or requires at
// another version. Unchanged code cannot import an added one. It reports false if other directives differ.
func replacedRequirements(before, after []byte) (modules []string, ok bool) {
	oldVersions, oldRest, err := splitRequirements(before)
	if err != nil {
		return nil, false
	}
	versions, rest, err := splitRequirements(after)
	if err != nil {
		return nil, false
	}

	for module, version := range oldVersions {
		if versions[module] != version {
			modules = append(modules, module)
		}
	}
	slices.Sort(modules)
	return modules, rest == oldRest
}

// splitRequirements returns the versions of a go.mod's required modules, and its other directives.
func splitRequirements(text []byte) (versions map[string]string, rest string, err error) {
	file, err := modfile.Parse("go.mod", text, nil)
	if err != nil {
		return nil, "", err
	}
	versions = make(map[string]string)
	for _, r := range file.Require {
		versions[r.Mod.Path] = r.Mod.Version
	}
	file.SetRequire(nil)
	file.Cleanup()
	return versions, string(modfile.Format(file.Syntax)), nil
}

// listedPackage is a package in the output of go list.
type listedPackage struct {
	ImportPath string // a package that is compiled with tests has a suffix in brackets
	Imports    []string
	GoFiles    []string
	Module     struct {
		Path string
		Main bool
	}
}

// listPackages returns Lockstep's packages, their tests and their dependencies, each after its imports.
func listPackages() (packages []listedPackage, err error) {
	list, err := output(goCommand, "list", "-deps", "-test", "-tags", allSuites, "-json=ImportPath,Imports,GoFiles,Module", "./...")
	for decoder := json.NewDecoder(strings.NewReader(list)); err == nil && decoder.More(); {
		var p listedPackage
		err = decoder.Decode(&p)
		packages = append(packages, p)
	}
	return packages, err
}

// filesUsing returns Lockstep's files that import one of the modules, directly or through other modules.
// For example, a new modernc.org/libc counts as an edit of the files that import SQLite.
func filesUsing(modules []string, packages []listedPackage) (files []string) {
	affected := make(map[string]bool) // only the packages of other modules
	for _, p := range packages {
		importsAffected := slices.ContainsFunc(p.Imports, func(name string) bool { return affected[name] })
		if !p.Module.Main {
			affected[p.ImportPath] = importsAffected || slices.Contains(modules, p.Module.Path)
			continue
		}
		if !importsAffected {
			continue
		}

		name, _, _ := strings.Cut(p.ImportPath, " ")
		folder := strings.TrimSuffix(strings.TrimPrefix(name, "lockstep/"), "_test")
		for _, file := range p.GoFiles {
			if file := path.Join(folder, file); mayImport(file, affected) {
				files = append(files, file)
			}
		}
	}
	return files
}

// mayImport reports whether a Go file imports one of the packages, or cannot be read.
func mayImport(file string, packages map[string]bool) bool {
	source, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.ImportsOnly)
	if err != nil {
		return true
	}
	return slices.ContainsFunc(source.Imports, func(i *ast.ImportSpec) bool { return packages[strings.Trim(i.Path.Value, `"`)] })
}
