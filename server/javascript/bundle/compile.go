package bundle

import (
	"cmp"
	"encoding/json"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/evanw/esbuild/pkg/api"

	"lockstep/server/javascript/jsscan"
	"lockstep/sim/run"
)

// namespace holds every module. In esbuild's own namespace, or with a ResolveDir, it would
// read source maps and expand computed require paths on disk.
const namespace = "bundle"

// banner keeps code off the first line, where the runtime's wrapper shifts the columns.
const banner = "//"

// lowered lists the syntax that the interpreter lacks, which esbuild must rewrite.
var lowered = map[string]bool{
	"async-generator": false, "for-await": false, "using": false, "decorators": false,
	"import-attributes": false, "import-assertions": false, "regexp-match-indices": false, "regexp-set-notation": false,
}

// Output is a compiled program. It still imports the modules that the bundle does not hold.
type Output struct {
	Code     string
	Mappings string // the "mappings" field of a source map
	Sources  []int  // the index in Files of each source that Mappings refers to
}

// Compile returns the program as one JavaScript file. The error is a [*run.ProgramError].
func (b *Bundle) Compile() (*Output, error) {
	code, sourceMap, errs := b.compile(tsconfig(b.hasLegacyDecorators(), b.DefineFields))
	needsLegacy := func(m api.Message) bool { return strings.Contains(m.Text, "experimental decorators") }
	if slices.ContainsFunc(errs, needsLegacy) {
		code, sourceMap, errs = b.compile(tsconfig(true, b.DefineFields))
	}
	if len(errs) > 0 {
		return nil, b.programError(errs[0])
	}

	var parsed struct {
		Mappings string
		Sources  []string
	}
	if err := json.Unmarshal(sourceMap, &parsed); err != nil {
		return nil, fmt.Errorf("cannot read esbuild's source map: %w", err)
	}
	out := &Output{Code: withWholeFinally(withoutAsyncDefault(string(code))), Mappings: parsed.Mappings}
	for _, module := range parsed.Sources {
		out.Sources = append(out.Sources, fileIndex(module))
	}
	return out, nil
}

// EntryAlone returns the entry file without its imports, in the dialect of the whole program.
func (b *Bundle) EntryAlone() *Bundle {
	entry := *b
	entry.Files = []File{b.Files[0]}
	entry.LegacyDecorators = b.hasLegacyDecorators()
	return &entry
}

func (b *Bundle) compile(config string) (code, sourceMap []byte, errs []api.Message) {
	if len(b.Files) == 1 {
		return b.transform(config)
	}
	// CommonJS output keeps the entry in sloppy mode, but cannot have a top-level await.
	if entry := &b.Files[0]; !entry.Module && !hasModuleSyntax(jsscan.Tokens(entry.Source)) {
		code, sourceMap, errs = b.build(config, api.FormatCommonJS)
		if len(errs) == 0 {
			return code, sourceMap, nil
		}
	}
	return b.build(config, api.FormatESModule)
}

// transform compiles a single file. Unlike bundling, it leaves top-level declarations as they are.
func (b *Bundle) transform(config string) (code, sourceMap []byte, errs []api.Message) {
	entry := &b.Files[0]
	source := withoutDirectives(entry.Source)
	if call, _ := entry.registration(); !b.Outline {
		source = call + source
	}
	result := api.Transform(source, api.TransformOptions{
		Sourcefile:     namespace + ":0",
		Loader:         entry.loader(),
		TsconfigRaw:    config,
		Supported:      lowered,
		KeepNames:      true,
		Banner:         banner,
		Sourcemap:      api.SourceMapExternal,
		SourcesContent: api.SourcesContentExclude,
	})
	return result.Code, result.Map, result.Errors
}

// hasModuleSyntax reports whether a file has import.meta, or an import or export declaration.
func hasModuleSyntax(t jsscan.List) bool {
	depth := 0
	for i, token := range t {
		depth += token.Nesting()
		if t.IsMember(i) {
			continue
		}
		isDeclaration := token.Text == "export" || token.Text == "import" && !t.Match(i+1, "(")
		if t.Match(i, "import", ".") || depth == 0 && isDeclaration {
			return true
		}
	}
	return false
}

func (b *Bundle) build(config string, format api.Format) (code, sourceMap []byte, errs []api.Message) {
	result := b.rebuild(buildSettings{config, format, b.Dir != ""})
	for _, file := range result.OutputFiles {
		if strings.HasSuffix(file.Path, ".map") {
			sourceMap = file.Contents
		} else {
			code = file.Contents
		}
	}
	return code, sourceMap, result.Errors
}

// resolveModule resolves an import for esbuild. The path of a module is its index in Files.
func (b *Bundle) resolveModule(args api.OnResolveArgs) api.OnResolveResult {
	target := 0
	if args.Kind != api.ResolveEntryPoint {
		importer := &b.Files[fileIndex(args.Importer)]
		index, found := (*importer.table(args.Kind))[args.Path]
		if !found {
			return b.external(importer, args.Path)
		}
		target = index
	}
	if specifier := b.provided[target]; specifier != "" {
		return api.OnResolveResult{Path: specifier, External: true}
	}

	result := api.OnResolveResult{Path: strconv.Itoa(target), Namespace: namespace}
	if b.Files[target].Module {
		result.Path += ".mjs" // selects Node's rule for the default import of a CommonJS module
	}
	if b.Files[target].Pure {
		result.SideEffects = api.SideEffectsFalse
	}
	return result
}

// loadModule gives esbuild the source of a file, with the declarations that the runtime adds.
func (b *Bundle) loadModule(args api.OnLoadArgs, format api.Format) api.OnLoadResult {
	index := fileIndex(args.Path)
	f := &b.Files[index]
	source := f.Source
	loader := f.loader()
	if loader != api.LoaderJSON && loader != api.LoaderText {
		call, imports := f.registration()
		source = b.identity(index) + bundledSource(source)
		if call != "" && index == 0 {
			source = call + source + "\n;" + imports // the driver is at the end
		} else if call != "" {
			source += "\n" + call + imports
		}
	}
	if index == 0 && format == api.FormatESModule {
		source += "\nexport {}" // otherwise esbuild gives the entry a module object that is not require.main
	}
	return api.OnLoadResult{Contents: &source, Loader: loader}
}

func (s buildSettings) options(files api.Plugin) api.BuildOptions {
	defines := map[string]string{"require.main": "__main", "import.meta": "__meta"}
	if s.hasDir {
		defines["__dirname"] = "__meta.dirname"
		defines["__filename"] = "__meta.filename"
	}
	return api.BuildOptions{
		EntryPoints:    []string{"entry"},
		Bundle:         true,
		Outfile:        "out.js",
		Platform:       api.PlatformNode,
		Format:         s.format,
		TsconfigRaw:    s.tsconfig,
		Supported:      lowered,
		KeepNames:      true,
		Banner:         map[string]string{"js": banner},
		Sourcemap:      api.SourceMapExternal,
		SourcesContent: api.SourcesContentExclude,
		Define:         defines,
		Plugins:        []api.Plugin{files},
	}
}

// bundledSource returns the source of a file as esbuild should see it.
var bundledSource = oncePerSource(func(source string) string {
	return withoutGlobs(withPlainRequire(withoutDirectives(source)))
})

// external leaves an import to the runtime.
func (b *Bundle) external(importer *File, specifier string) api.OnResolveResult {
	result := api.OnResolveResult{Path: cmp.Or(importer.Aliases[specifier], specifier), External: true}
	if b.Partial && IsPath(specifier) {
		result.Path = importer.externalName(specifier)
		if b.Omitted[result.Path] == "" {
			result.SideEffects = api.SideEffectsFalse
		}
	}
	return result
}

// table returns the field that holds a file's imports of the given kind.
func (f *File) table(kind api.ResolveKind) *map[string]int {
	if kind == api.ResolveJSRequireCall || kind == api.ResolveJSRequireResolve {
		return &f.Requires
	}
	return &f.Imports
}

// identity returns declarations of a file's own require.main and import.meta, so that only
// the entry file sees itself as the main module. They contain no line break, so line numbers
// stay the same.
func (b *Bundle) identity(index int) (declarations string) {
	source := b.Files[index].Source
	mentioned := func(word string) bool { return strings.Contains(source, word) }
	if !slices.ContainsFunc([]string{"main", "meta", "__dirname", "__filename"}, mentioned) {
		return "" // most files need no scan
	}

	tokens := jsscan.Tokens(source)
	if tokens.Contains("require", ".", "main") {
		declarations = "var __main = {};"
		if index == 0 {
			declarations = "var __main = globalThis.module;"
		}
	}

	readsOwnPath := b.Dir != "" && (tokens.Contains("__dirname") || tokens.Contains("__filename"))
	if readsOwnPath || tokens.Contains("import", ".", "meta") {
		file := b.PathOf(b.Files[index].Name)
		meta, _ := json.Marshal(map[string]any{ // cannot fail
			"url":      "file://" + file,
			"filename": file,
			"dirname":  path.Dir(file),
			"main":     index == 0,
		})
		declarations += "var __meta = " + string(meta) + ";"
		if b.UsesStandIns() && tokens.Contains("meta", ".", "env") { // as in Vite, Astro and Bun
			declarations += "__meta.env = globalThis.process.env;"
		}
	}
	return declarations
}

// withoutDirectives disables source map comments. An inline source map would move positions into
// files that the run does not hold.
func withoutDirectives(source string) string {
	const directive = "sourceMappingURL="
	source = Normalize(source)
	if !strings.Contains(source, directive) {
		return source
	}

	text := []byte(source)
	code := jsscan.WithoutComments(source) // has spaces in place of the comments
	for at := range text {
		if code[at] == ' ' && strings.HasPrefix(source[at:], directive) {
			text[at] = '_'
		}
	}
	return string(text)
}

// withoutGlobs leaves require("./dir/" + name) to the runtime. esbuild would take it for a
// pattern, and fail even if the call is never reached.
func withoutGlobs(source string) string {
	var out strings.Builder
	copied := 0
	t := jsscan.Tokens(source)
	for i, token := range t {
		_, isLiteral := token.Literal()
		computed := (isLiteral && t.Match(i+1, "+")) || (!isLiteral && token.Kind == jsscan.Template)
		if computed && t.Match(i-1, "(") && isSpecifier(t, i) && strings.HasPrefix(token.Text[1:], ".") {
			out.WriteString(source[copied:token.Offset] + "String() + ")
			copied = token.Offset
		}
	}
	return out.String() + source[copied:]
}

// withoutAsyncDefault rewrites `import async from "async"`, which the interpreter cannot parse.
func withoutAsyncDefault(code string) string {
	if !strings.Contains(code, "import async") {
		return code
	}
	t := jsscan.Tokens(code)
	for i := range t {
		if !t.Match(i, "import", "async") || t.IsMember(i) {
			continue
		}

		clause := "{default as async}"
		end := t[i+1].End()
		if t.Match(i+2, ",") { // import async, { retry } from "async" becomes two declarations
			specifier := i + slices.IndexFunc(t[i:], func(token jsscan.Token) bool { return token.Kind == jsscan.String })
			clause += " from " + t[specifier].Text + "; import"
			end = t[i+2].End()
		}
		return code[:t[i+1].Offset] + clause + code[end:] // a name is declared only once
	}
	return code
}

// Normalize removes a byte order mark, and turns a #! line into a comment.
func Normalize(source string) string {
	source = strings.TrimPrefix(source, "\ufeff")
	if rest, ok := strings.CutPrefix(source, "#!"); ok {
		return "//" + rest
	}
	return source
}

// fileIndex reverses the naming of modules in [Bundle.resolveModule]. Anything else counts as the entry.
func fileIndex(module string) int {
	index, _ := strconv.Atoi(strings.TrimSuffix(strings.TrimPrefix(module, namespace+":"), ".mjs"))
	return index
}

var moduleReference = regexp.MustCompile(`"` + namespace + `:\d+(\.mjs)?"`)

// ReturnOutsideFunction is the message for a module that has a return statement at its top level,
// as the pasted body of a function does.
const ReturnOutsideFunction = "SyntaxError: return is outside a function; wrap the code in an async function"

// MethodOutsideClass is the message for a module that has a method at its top level.
const MethodOutsideClass = "SyntaxError: a method is outside a class; wrap the code in a class"

// startsMethod reports whether a line at the top level of a file would be valid in the body of a class.
func (f *File) startsMethod(line int) bool {
	lines := strings.SplitAfterN(Normalize(f.Source), "\n", line)
	rest := lines[len(lines)-1]
	depth := 0
	for _, token := range jsscan.Tokens(strings.Join(lines[:len(lines)-1], "")) {
		depth += token.Nesting()
	}

	options := api.TransformOptions{Loader: f.loader(), TsconfigRaw: tsconfig(true, false)}
	errs := api.Transform("class C {"+rest+"\n}", options).Errors
	isValid := !slices.ContainsFunc(errs, func(m api.Message) bool { return !strings.HasPrefix(m.Text, "Private name") })
	return depth == 0 && isValid && strings.Contains(rest, "{")
}

// programError converts a message of esbuild's, and names the user's files in place of their indexes.
func (b *Bundle) programError(m api.Message) *run.ProgramError {
	file := func(module string) *File { return &b.Files[min(fileIndex(module), len(b.Files)-1)] }
	text := moduleReference.ReplaceAllStringFunc(m.Text, func(quoted string) string {
		return strconv.Quote(file(strings.Trim(quoted, `"`)).Name)
	})

	err := &run.ProgramError{Kind: run.ProgramSyntax, Message: "SyntaxError: " + text}
	if strings.HasPrefix(text, "Top-level return ") {
		err.Message = ReturnOutsideFunction
	}
	if at := m.Location; at != nil {
		err.File = file(at.File).Name
		err.Line, err.Column = at.Line, at.Column+1
		if strings.HasPrefix(text, "Expected ") && file(at.File).startsMethod(at.Line) {
			err.Message = MethodOutsideClass
		}
	}
	return err
}
