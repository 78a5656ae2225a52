package bundle

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/evanw/esbuild/pkg/api"

	"lockstep/server/internal/program/manifest"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// Pack reads the program in the file entry, with the files and installed packages that it
// imports, and returns it as a program parameter. A small program that imports no file is
// returned as it is. builtin reports whether a specifier is left to the runtime even if
// it is installed.
//
// The error is a [*run.ProgramError], or else it is about reading the entry.
func Pack(entry string, builtin func(specifier string) bool) (string, error) {
	source, err := readSource(entry)
	if err != nil {
		return "", err
	}
	if entry, err = filepath.Abs(entry); err != nil {
		return "", err
	}
	if entry, err = filepath.EvalSymlinks(entry); err != nil {
		return "", err
	}
	p := &packer{builtin: builtin, root: filepath.Dir(entry), indexes: map[string]int{entry: 0}, paths: []string{entry}}
	p.Files = []File{{Name: trace.ProgramFile, Source: source, Module: isModule(entry)}}
	p.addDeclaredClients()
	if err := p.addImports(); err != nil {
		return "", err
	}
	p.forgetUsualClients()
	if user := p.UserSource(); strings.Contains(user, "class") && slices.ContainsFunc(p.paths, isTypeScriptFile) {
		p.LegacyDecorators, p.DefineFields = compilerOptions(entry)
		p.LegacyDecorators = p.LegacyDecorators && decoratorUse.MatchString(user) && !usesLegacyDecorators(user)
	}
	program := p.Program()
	if len(program) > run.MaxBundle {
		return "", p.tooLarge()
	}
	return program, nil
}

// packer collects files in a fixed order, so that equal projects give equal runs.
type packer struct {
	Bundle
	builtin func(string) bool
	root    string         // the entry's folder
	paths   []string       // on disk, parallel to Files
	indexes map[string]int // by path
	size    int

	manifests *manifest.Reader
}

func (p *packer) addImports() error {
	// The resolver is only available to a plugin, and only while its build context exists.
	var resolve resolver
	ctx, failure := api.Context(api.BuildOptions{
		Bundle: true, Platform: api.PlatformNode, AbsWorkingDir: p.root,
		Conditions: []string{}, // Node.js does not know esbuild's default, "module"
		Plugins:    []api.Plugin{{Name: namespace, Setup: func(build api.PluginBuild) { resolve = build.Resolve }}},
	})
	if failure != nil {
		return failure
	}
	defer ctx.Dispose()
	for i := 0; i < len(p.Files); i++ {
		if f := &p.Files[i]; !f.Library() {
			if err := checkNesting(f.Name, f.Source); err != nil {
				return err
			}
		}
		for _, r := range requests(&p.Files[i]) {
			if err := p.addImport(resolve, i, r); err != nil {
				return err
			}
		}
	}
	return nil
}

type resolver func(specifier string, options api.ResolveOptions) api.ResolveResult

// request is an import or require of a literal specifier.
type request struct {
	specifier string
	kind      api.ResolveKind
}

// requests lists what a file imports, apart from types. It lists nothing for a file with
// a syntax error, which [Bundle.Compile] reports.
func requests(f *File) []request {
	found := make(map[request]bool)
	api.Build(api.BuildOptions{
		Stdin:  &api.StdinOptions{Contents: withoutGlobs(f.Source), Loader: loaderFor(f.Name, f.Source, f.Library())},
		Bundle: true, Platform: api.PlatformNode, Format: api.FormatESModule, TsconfigRaw: tsconfig(true, false),
		Plugins: []api.Plugin{{Name: namespace, Setup: func(build api.PluginBuild) {
			// esbuild resolves the imports of one file in turn.
			build.OnResolve(api.OnResolveOptions{Filter: ".*"}, func(args api.OnResolveArgs) (api.OnResolveResult, error) {
				found[request{args.Path, args.Kind}] = true
				return api.OnResolveResult{Path: args.Path, External: true}, nil
			})
		}}},
	})
	return slices.SortedFunc(maps.Keys(found), func(a, b request) int {
		return cmp.Or(cmp.Compare(a.specifier, b.specifier), cmp.Compare(a.kind, b.kind))
	})
}

var sourceExtensions = []string{".js", ".mjs", ".cjs", ".ts", ".mts", ".cts", ".json"}

func (p *packer) addImport(resolve resolver, importer int, r request) error {
	if p.addClientImport(importer, r.specifier) || p.builtin(r.specifier) {
		return nil
	}
	found := resolve(r.specifier, api.ResolveOptions{Importer: p.paths[importer], ResolveDir: filepath.Dir(p.paths[importer]), Kind: r.kind})
	// A driver may stand in for a file that the entry imports.
	drivable := importer == 0 && !MentionsLockstep(p.Files[0].Source)
	if f := &p.Files[importer]; len(found.Errors) > 0 && !drivable && !f.Library() && r.kind == api.ResolveJSImportStatement && IsPath(r.specifier) {
		return f.importError(r.specifier, fmt.Sprintf("cannot find the file %q", r.specifier))
	}
	if len(found.Errors) > 0 && !p.Files[importer].Library() && !slices.Contains(p.BrokenAliases, r.specifier) && isAlias(p.paths[importer], r.specifier) {
		p.BrokenAliases = append(p.BrokenAliases, r.specifier)
	}
	if len(found.Errors) > 0 || found.External || !slices.Contains(sourceExtensions, strings.ToLower(filepath.Ext(found.Path))) {
		return nil // the import fails only when it is used
	}
	target, known := p.indexes[found.Path]
	if !known {
		source, err := readSource(found.Path)
		if err != nil {
			return p.Files[importer].importError(r.specifier, fmt.Sprintf("cannot import %q: %s", r.specifier, readProblem(err)))
		}
		f := File{Name: p.nameOf(found.Path), Source: source, Module: isModule(found.Path), Pure: !found.SideEffects}
		if f.Library() {
			f.minify()
		}
		target = len(p.Files)
		p.Files, p.paths, p.indexes[found.Path] = append(p.Files, f), append(p.paths, found.Path), target
		if p.size += len(f.Source); p.size > run.MaxBundle || len(p.Files) > maxFiles {
			return p.tooLarge()
		}
	}
	table := p.Files[importer].table(r.kind)
	if *table == nil {
		*table = make(map[string]int)
	}
	(*table)[r.specifier] = target
	return nil
}

// MentionsLockstep reports whether source may import the lockstep module.
func MentionsLockstep(source string) bool {
	return strings.Contains(source, `"lockstep"`) || strings.Contains(source, "'lockstep'") || strings.Contains(source, "`lockstep`")
}

// IsPath reports whether a specifier names a file rather than a package.
func IsPath(specifier string) bool {
	return strings.HasPrefix(specifier, ".") || strings.HasPrefix(specifier, "/")
}

// importError reports a problem at the first line that quotes the specifier.
func (f *File) importError(specifier, message string) error {
	line := slices.IndexFunc(strings.Split(f.Source, "\n"), func(text string) bool {
		return strings.Contains(text, `"`+specifier+`"`) || strings.Contains(text, `'`+specifier+`'`)
	})
	return &run.ProgramError{Kind: run.ProgramSyntax, File: f.Name, Line: line + 1, Message: message}
}

// minify drops a library's comments and spacing. Its lines are never cited.
func (f *File) minify() {
	if loaderFor(f.Name, f.Source, true) != api.LoaderJS {
		return
	}
	if result := api.Transform(f.Source, api.TransformOptions{MinifyWhitespace: true}); len(result.Errors) == 0 {
		f.Source = string(result.Code)
	}
}

// nameOf returns a name that does not reveal where the project is on disk.
func (p *packer) nameOf(file string) string {
	name, err := filepath.Rel(p.root, file)
	name = filepath.ToSlash(name)
	if i := strings.LastIndex("/"+name, "/node_modules/"); i >= 0 {
		return name[i:]
	}
	climb := strings.Count(name, "../")
	switch {
	case err != nil || climb >= strings.Count(filepath.ToSlash(p.root), "/") && climb > 0:
		// The relative path would spell out the absolute one.
		return "../" + strconv.Itoa(len(p.Files)) + "/" + filepath.Base(file)
	case climb > 0:
		return name
	}
	return "./" + name
}

// tooLarge names the package or file that contributes most.
func (p *packer) tooLarge() error {
	sizes := make(map[string]int)
	for _, f := range p.Files {
		part := f.Name
		if f.Library() {
			part = PackageName(strings.TrimPrefix(f.Name, "node_modules/"))
		}
		sizes[part] += len(f.Source)
	}
	largest := slices.MaxFunc(slices.Sorted(maps.Keys(sizes)), func(a, b string) int { return cmp.Compare(sizes[a], sizes[b]) })
	return &run.ProgramError{Kind: run.ProgramTooLarge, Message: fmt.Sprintf(
		"the program and its imports are larger than %d MiB or %d files, and the largest part is %s; remove the imports that the lock does not need",
		run.MaxBundle>>20, maxFiles, largest)}
}

// PackageName returns the package of a specifier, such as @scope/name for @scope/name/file.js.
func PackageName(specifier string) string {
	parts := strings.Split(specifier, "/")
	if len(parts) > 1 && strings.HasPrefix(specifier, "@") {
		return parts[0] + "/" + parts[1]
	}
	return parts[0]
}
