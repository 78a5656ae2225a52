// Package bundle turns TypeScript, newer syntax and imported files into one piece of
// JavaScript, with esbuild.
//
// [Pack] reads a program and everything it imports, and returns the value of a run's program
// parameter. It finds the imports with a [Resolver], and the packages' versions in the project's
// manifests. [Decode] and [Bundle.Compile] work on that value alone, without the file system, so they
// are safe for a stranger's link.
package bundle

import (
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

const maxFiles = 2000

// Bundle is a program with the files it imports. The first file is the entry.
type Bundle struct {
	Files []File `json:"files"`

	// These come from tsconfig.json.
	LegacyDecorators bool `json:"legacyDecorators,omitempty"`
	DefineFields     bool `json:"defineFields,omitempty"`

	// BrokenAliases are the specifiers that tsconfig.json maps to files that do not exist.
	BrokenAliases []string `json:"brokenAliases,omitempty"`

	// Clients maps each Redis client package that the project uses to its major version.
	// Read it and the next two fields through [Bundle.Client], [Bundle.Library] and [Bundle.ProjectClients].
	Clients map[string]int `json:"clients,omitempty"`

	// Aliases maps the other names with a known version to NAME@MAJOR: the embedded packages, and
	// a client that is installed under another name.
	Aliases map[string]string `json:"aliases,omitempty"`

	// ImportedClients lists, as NAME@MAJOR, the known clients that the files import, redlock unless
	// it is installed, and the packages that run as another release.
	ImportedClients []string `json:"importedClients,omitempty"`

	// Production marks a check. NODE_ENV is then "production", variables such as REDIS_HOST lead
	// to the simulated nodes, and what cannot be loaded gets a stand-in.
	Production bool `json:"production,omitempty"`

	// Unconfigured leaves those variables unset, to show what the program does without Redis.
	Unconfigured bool `json:"unconfigured,omitempty"`

	// Env holds environment variables, which override the runtime's own.
	Env map[string]string `json:"env,omitempty"`

	// Partial says that the files are only a part of an application. What they lack gets stand-ins,
	// as in a check.
	Partial bool `json:"partial,omitempty"`

	// Coverage asks for runs that report which calls ran. Package coverage defines its content.
	Coverage json.RawMessage `json:"coverage,omitempty"`

	// PrintCaught asks for runs that print each TypeError and ReferenceError that the program catches.
	PrintCaught bool `json:"printCaught,omitempty"`

	// Omitted says, by the name under which the runtime is asked for it, why a module that the code
	// can reach is not in a partial bundle.
	Omitted map[string]string `json:"omitted,omitempty"`

	// Uninstalled lists the packages that the code can reach and package.json declares, but that are
	// not in node_modules.
	Uninstalled []string `json:"uninstalled,omitempty"`

	// Scripts holds the .lua files that the program may read, by absolute path, where / is the top of
	// the project. Dir is the entry's folder there, and WorkingDir that of its package.
	Scripts    map[string]string `json:"scripts,omitempty"`
	Dir        string            `json:"dir,omitempty"`
	WorkingDir string            `json:"workingDir,omitempty"`

	provided map[int]string // by index: the specifier under which a driver replaces a file

	// Outline asks for a run that describes the program instead of running it.
	Outline bool `json:"outline,omitempty"`
	// Section limits the outline to the work in one section of the entry file. It is a JSON value, which
	// package awaitsites defines.
	Section string `json:"section,omitempty"`
}

// UsesStandIns reports whether a module that is missing or fails to load gets a stand-in.
func (b *Bundle) UsesStandIns() bool { return b.Production || b.Partial }

// File is one module.
type File struct {
	// Name is [trace.ProgramFile] for the entry. For the user's other files it is a path
	// that starts with a dot, and for a library's it starts with node_modules.
	Name   string `json:"name"`
	Source string `json:"source,omitempty"`

	Module bool `json:"module,omitempty"` // Node.js would load it as an ES module
	Pure   bool `json:"pure,omitempty"`   // its package declares that it has no side effects
	JSX    bool `json:"jsx,omitempty"`    // it is a .jsx or .tsx file

	// These map specifiers to indexes in Files. A package may resolve differently for
	// each. Other specifiers are left to the runtime.
	Imports  map[string]int `json:"imports,omitempty"`
	Requires map[string]int `json:"requires,omitempty"`

	Injections []Injection `json:"injections,omitempty"`

	// SetUp lists what may create or connect the file's Redis client: top-level names, "default" or "module.exports".
	SetUp []string `json:"setUp,omitempty"`

	// Aliases maps a specifier to NAME@MAJOR, if the file's package has another version than the entry's.
	Aliases map[string]string `json:"aliases,omitempty"`
}

// Injection is a constructor parameter, or a decorated property, that a framework would fill in.
type Injection struct {
	Class    string `json:"class"`
	Param    int    `json:"param"` // -1 for a property
	Property string `json:"property,omitempty"`
	Type     string `json:"type,omitempty"`  // the first name in its type annotation
	Token    string `json:"token,omitempty"` // the names and strings in its decorators

	// Specifier and Export say where Type is imported from. They are "" if it is not imported.
	Specifier string `json:"specifier,omitempty"`
	Export    string `json:"export,omitempty"`

	Real bool `json:"real,omitempty"` // Type is a class in the bundle
}

// Library reports whether the file belongs to an installed package.
func (f *File) Library() bool { return strings.HasPrefix(f.Name, "node_modules/") }

// Decode reads a program parameter. Plain source code is a bundle of one file.
func Decode(program string) (*Bundle, error) {
	entry, rest, bundled := run.SplitBundle(program)
	b := &Bundle{Files: []File{{}}}
	if bundled && (json.Unmarshal([]byte(rest), b) != nil || !b.valid()) {
		return nil, &run.ProgramError{Kind: run.ProgramSyntax, Message: "the program's imported files are missing or damaged; run the original file again"}
	}
	b.Files[0].Name = trace.ProgramFile
	b.Files[0].Source = entry
	return b, nil
}

func (b *Bundle) valid() bool {
	for i, f := range b.Files {
		if i > 0 && !f.Library() && !trace.IsImportedFile(f.Name) {
			return false
		}
		for _, table := range []map[string]int{f.Imports, f.Requires} {
			for _, target := range table {
				if target < 0 || target >= len(b.Files) {
					return false
				}
			}
		}
	}
	return len(b.Files) > 0 && len(b.Files) <= maxFiles
}

// encode reverses [Decode]: the entry's source comes first, and the rest of the bundle follows as JSON.
func (b *Bundle) encode() string {
	rest := *b
	rest.Files = slices.Clone(b.Files)
	rest.Files[0].Name = ""
	rest.Files[0].Source = ""

	var text strings.Builder
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(&rest); err != nil {
		panic(fmt.Sprintf("bundle: %v", err)) // every field can be encoded
	}
	return run.JoinBundle(b.Files[0].Source, text.String())
}

// UserSource returns the text of all files that are neither a library's nor Lua.
func (b *Bundle) UserSource() string {
	var sources []string
	for i := range b.Files {
		if f := &b.Files[i]; !f.Library() && path.Ext(f.Name) != scriptExtension {
			sources = append(sources, f.Source)
		}
	}
	return strings.Join(sources, "\n")
}

// From returns the program whose entry is the file at an index. It has only the files which that one
// imports, directly or not. They keep their names.
func (b *Bundle) From(index int) *Bundle {
	kept := []int{index} // the old index of each new file; renumber appends to it
	renumber := func(table map[string]int) (renumbered map[string]int) {
		for _, specifier := range slices.Sorted(maps.Keys(table)) {
			if old := table[specifier]; old > 0 || index == 0 { // the former entry has no name to import it by
				if !slices.Contains(kept, old) {
					kept = append(kept, old)
				}
				renumbered = with(renumbered, specifier, slices.Index(kept, old))
			}
		}
		return renumbered
	}

	part := *b
	part.Files = nil
	for i := 0; i < len(kept); i++ {
		f := b.Files[kept[i]]
		f.Imports = renumber(f.Imports)
		f.Requires = renumber(f.Requires)
		part.Files = append(part.Files, f)
	}
	part.Files[0].Name = trace.ProgramFile
	part.Files[0].SetUp = nil
	return &part
}
