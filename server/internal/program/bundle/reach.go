package bundle

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockstep/server/internal/program/jsscan"
	"lockstep/sim/run"
)

// Every client of every run loads the bundle, so it must stay small. Files are added nearest first,
// where an import that sounds unrelated to locking counts as further away. Names only decide what
// fits: a file that is left out gets a stand-in, which ends the run if its value matters.
const (
	nearStep, farStep = 1, 4
	maxDistance       = 16

	usualCode    = 96 << 10  // bytes of compiled code, after which only related files are added
	maxCode      = 384 << 10 // bytes of compiled code
	maxSources   = run.MaxBundle * 3 / 4
	maxReached   = 500   // files in the bundle, apart from installed packages
	maxInspected = 20000 // files read in search of an export
)

var related = regexp.MustCompile(`(?i)redis|valkey|lock|mutex|semaphore|lease|cache|kv|config|env|const|setting|key|lua|script|error|exception|sleep|delay|retry|timeout|uuid|random|token`)

// envValidators are packages that the runtime imitates even if they are installed. The real ones
// would reject the empty environment, and the defaults of all variables would be lost.
var envValidators = []string{"zod", "envalid", "joi", "@hapi/joi", "@t3-oss/env-core", "@t3-oss/env-nextjs"}

// module is one of the project's files, whether or not it is in the bundle.
type module struct {
	path    string
	file    File
	problem string // why it cannot be used, or ""
	*summary
	targets map[request]*module // nil for what is not a file of the project
	asked   map[string]bool     // the exports that are needed
}

// demand says that a module of the bundle needs an export of another.
type demand struct {
	from *module
	reference
	distance int
	related  bool
}

// reach adds the files that the entry's code can reach, following each imported name to the
// statements that define it.
type reach struct {
	*packer
	modules map[string]*module
	kept    []*module
	queue   [maxDistance + farStep + 1][]demand
	wanted  map[*module][]string // the specifiers that were needed, but are not in the bundle
	code    int
}

func (p *packer) addReachable() error {
	r := &reach{packer: p, modules: make(map[string]*module), wanted: make(map[*module][]string)}
	entry := &module{path: p.paths[0], file: p.Files[0]}
	if err := checkNesting(entry.file.Name, entry.file.Source); err != nil {
		return err
	}
	if r.modules[entry.path] = entry; !r.parse(entry) {
		return nil // [Bundle.Compile] reports the error
	}
	r.kept = []*module{entry}
	for _, st := range entry.statements {
		r.use(entry, st, 0)
	}
	r.need(entry, everything, 0)
	for distance := 0; distance < len(r.queue); distance++ {
		for len(r.queue[distance]) > 0 {
			d := r.queue[distance][0]
			r.queue[distance] = r.queue[distance][1:]
			r.satisfy(d)
		}
	}
	r.finish()
	return nil
}

// read returns the module in a file, without parsing it.
func (r *reach) read(path string) *module {
	m := r.modules[path]
	if m == nil {
		m = &module{path: path}
		var err error
		if m.file, err = r.readFile(path); err != nil {
			m.problem = readProblem(err)
		} else if err := checkNesting("", m.file.Source); err != nil {
			m.problem = "it is nested too deeply"
		}
		r.modules[path] = m
	}
	return m
}

func (r *reach) parse(m *module) bool {
	if m.summary == nil && m.problem == "" {
		if m.summary = summarize(&m.file); m.summary == nil {
			m.problem = "it does not parse"
		}
		m.targets, m.asked = make(map[request]*module), make(map[string]bool)
	}
	return m.problem == ""
}

// target returns the project's file that a module imports, or nil.
func (r *reach) target(from *module, q request) *module {
	m, known := from.targets[q]
	if !known && len(r.modules) < maxInspected && !r.builtin(q.specifier) {
		if found := r.resolve(from.path, q); found.Path != "" && !isInstalled(found.Path) {
			m = r.read(found.Path)
		}
		from.targets[q] = m
	}
	return m
}

func (r *reach) ask(from *module, ref reference, distance, step int) {
	isRelated := related.MatchString(ref.specifier + " " + ref.name)
	if step == 0 { // an index file passes the name on
		isRelated = isRelated || distance <= farStep || related.MatchString(filepath.Base(filepath.Dir(from.path)))
	} else if !isRelated {
		step = farStep
	}
	distance = min(distance+step, len(r.queue)-1)
	r.queue[distance] = append(r.queue[distance], demand{from, ref, distance, isRelated || from == r.kept[0]})
}

func (r *reach) satisfy(d demand) {
	importer := r.indexes[d.from.path]
	if r.addClientImport(importer, d.specifier) || r.builtin(d.specifier) {
		return
	}
	m := r.target(d.from, d.request)
	problem := ""
	if m == nil {
		problem = r.addPackage(importer, d)
	} else if problem = r.keep(m, d); problem == "" {
		r.link(importer, d.request, r.indexes[m.path])
		r.need(m, d.name, d.distance)
		return
	}
	if r.wanted[d.from] = append(r.wanted[d.from], d.specifier); problem != "" {
		r.Omitted = with(r.Omitted, r.Files[importer].externalName(d.specifier), problem)
	}
}

const tooMuch = "the imports are too large; import it nearer to the lock, or replace it with provide() in a driver"

// keep adds a module to the bundle, or says why it cannot.
func (r *reach) keep(m *module, d demand) (problem string) {
	if _, ok := r.indexes[m.path]; ok {
		return ""
	}
	if d.distance > maxDistance || len(r.kept) == maxReached || r.size+len(m.file.Source) > maxSources {
		return tooMuch
	}
	written := jsscan.Tokens(m.file.Source) // lacks the names that esbuild adds to the summary
	createsClient := r.importsClient(written)
	if !d.related && !createsClient && r.code > usualCode {
		return tooMuch
	}
	if !r.parse(m) {
		return m.problem
	}
	if r.code+m.size > maxCode {
		return tooMuch
	}
	r.code += m.size
	r.kept = append(r.kept, m)
	index := r.add(m.path, m.file)
	for _, st := range m.statements {
		if st.names == nil {
			r.use(m, st, d.distance)
		} else if name := st.names[0]; createsClient && setsUp(st) && name != "default" && written.Contains(name) {
			r.Files[index].SetUp = append(r.Files[index].SetUp, name)
			r.use(m, st, d.distance)
		}
	}
	return ""
}

func (r *reach) importsClient(tokens jsscan.List) bool {
	for i, token := range tokens {
		if specifier, ok := token.Literal(); ok && isSpecifier(tokens, i) {
			if _, isClient := r.Client(specifier); isClient {
				return true
			}
		}
	}
	return false
}

var setUpName = regexp.MustCompile(`(?i)^(init|connect|setup|start|boot|open)|^(redis|valkey|cache)(init|connect|setup|start)`)

// setsUp reports whether a declaration, in a file that imports a client, may be what a main program
// calls to connect: a function with such a name, or a class or an instance, which may have such a method.
func setsUp(st *statement) bool {
	head := st.tokens[:min(len(st.tokens), 6)]
	return setUpName.MatchString(st.names[0]) || head.Contains("class") || head.Contains("=", "new")
}

// addPackage adds an installed package, unless it is too large.
func (r *reach) addPackage(importer int, d demand) (problem string) {
	name := r.Files[importer].externalName(d.specifier)
	if slices.Contains(envValidators, PackageName(d.specifier)) || r.Omitted[name] != "" {
		return ""
	}
	count, size := len(r.Files), r.size
	if r.limit = min(maxSources, size+usualCode); related.MatchString(d.specifier) {
		r.limit = run.MaxBundle * 7 / 8
	}
	if r.resolve(d.from.path, d.request).Path == "" {
		return ""
	}
	err := r.addImport(importer, d.request)
	if err == nil {
		err = r.addImports(count)
	}
	if err == nil {
		return ""
	}
	for _, path := range r.paths[count:] {
		delete(r.indexes, path)
	}
	delete(*r.Files[importer].table(d.kind), d.specifier)
	r.Files, r.paths, r.size = r.Files[:count], r.paths[:count], size
	return "the package is too large or cannot be read"
}

// need makes an export of a module in the bundle available.
func (r *reach) need(m *module, name string, distance int) {
	if name == "" || m.asked[name] {
		return
	}
	m.asked[name] = true
	star := func(specifier, name string, step int) {
		r.ask(m, reference{request{specifier, importKind}, name}, distance, step)
	}
	local, isLocal := m.exports[name]
	switch ref, isReexport := m.reexports[name]; {
	case name == everything:
		for _, name := range slices.Sorted(maps.Keys(m.exports)) {
			r.need(m, name, distance)
		}
		for _, name := range slices.Sorted(maps.Keys(m.reexports)) {
			r.ask(m, m.reexports[name], distance, nearStep)
		}
		for _, specifier := range m.stars {
			star(specifier, everything, nearStep)
		}
	case isLocal:
		r.useName(m, local, distance)
	case isReexport:
		r.ask(m, ref, distance, 0)
	default:
		if specifier := r.starWith(m, name, map[*module]bool{m: true}); specifier != "" {
			star(specifier, name, 0)
		}
	}
}

// starWith returns the specifier of the export * through which a module exports a name, or "".
func (r *reach) starWith(m *module, name string, seen map[*module]bool) string {
	for _, specifier := range m.stars {
		next := r.target(m, request{specifier, importKind})
		if next == nil || seen[next] {
			continue
		}
		seen[next] = true
		source := next.file.Source
		mentions := strings.Contains(source, name)
		if !mentions && !strings.Contains(source, "export *") && !strings.Contains(source, "export*") || !r.parse(next) {
			continue
		}
		if next.declares(name) || !next.isModule && mentions && jsscan.Tokens(source).Contains("exports") || r.starWith(next, name, seen) != "" {
			return specifier
		}
	}
	return ""
}

func (s *summary) declares(name string) bool {
	_, reexported := s.reexports[name]
	return reexported || s.exports[name] != ""
}

func (r *reach) useName(m *module, name string, distance int) {
	if ref, imported := m.imports[name]; imported {
		r.ask(m, ref, distance, 0)
	}
	for _, st := range m.defined[name] {
		r.use(m, st, distance)
	}
}

// use makes a statement part of the program, with everything that it mentions.
func (r *reach) use(m *module, st *statement, distance int) {
	if st.live {
		return
	}
	st.live = true
	asked := make(map[reference]bool)
	m.uses(st, func(name string) { r.useName(m, name, distance) }, func(ref reference) {
		if !asked[ref] {
			asked[ref] = true
			r.ask(m, ref, distance, nearStep)
		}
	})
	for _, name := range st.names {
		if m.isClass(name) {
			r.addInjections(m, name, distance)
		}
	}
}

// finish makes the kept files link without the others.
func (r *reach) finish() {
	for _, m := range r.kept {
		r.confirmInjections(m)
		for _, ref := range m.imports {
			r.addClientImport(r.indexes[m.path], ref.specifier)
		}
	}
	for _, m := range r.kept[1:] {
		f := &r.Files[r.indexes[m.path]]
		f.Source = withoutReexports(f.Source, func(specifier string) bool {
			_, kept := f.Imports[specifier]
			return !kept && !r.builtin(specifier)
		})
	}
	added := make(map[*module][]string)
	for _, m := range r.kept {
		for _, ref := range m.references() {
			target := r.linked(m, ref.specifier)
			if target != nil && target != r.kept[0] && !slices.Contains(added[target], ref.name) && !r.exportsNow(target, ref.name, make(map[*module]bool)) {
				added[target] = append(added[target], ref.name)
			}
		}
	}
	for m, names := range added {
		f := &r.Files[r.indexes[m.path]]
		slices.Sort(names)
		for _, name := range names {
			ref, ok := m.reexports[name]
			if !ok {
				ref = reference{request{specifier: r.missingStar(m)}, name}
			}
			if ref.name != everything {
				f.Source += fmt.Sprintf("\nexport { %s as %s } from %s", strconv.Quote(ref.name), strconv.Quote(name), strconv.Quote(ref.specifier))
			} else {
				f.Source += fmt.Sprintf("\nexport * as %s from %s", strconv.Quote(name), strconv.Quote(ref.specifier))
			}
		}
	}
}

// references lists the exports of other modules that a module names.
func (s *summary) references() (refs []reference) {
	refs = slices.AppendSeq(slices.Collect(maps.Values(s.imports)), maps.Values(s.reexports))
	for _, st := range s.statements {
		s.uses(st, func(string) {}, func(ref reference) { refs = append(refs, ref) })
	}
	return slices.DeleteFunc(refs, func(ref reference) bool { return ref.name == "" || ref.name == everything })
}

// linked returns the project's file in the bundle that a module imports, or nil.
func (r *reach) linked(m *module, specifier string) *module {
	if index, ok := r.Files[r.indexes[m.path]].Imports[specifier]; ok {
		return r.modules[r.paths[index]]
	}
	return nil
}

// exportsNow reports whether a module still exports a name, or may do so at run time.
func (r *reach) exportsNow(m *module, name string, seen map[*module]bool) bool {
	if seen[m] {
		return false
	}
	seen[m] = true
	present := func(specifier string) bool {
		_, kept := r.Files[r.indexes[m.path]].Imports[specifier]
		return kept || r.builtin(specifier)
	}
	if ref, ok := m.reexports[name]; ok {
		return present(ref.specifier)
	}
	if !m.isModule {
		return !isTypeScriptFile(m.path) || len(m.statements) > 0 // otherwise it held only types
	}
	return m.exports[name] != "" || name != "default" && slices.ContainsFunc(m.stars, func(specifier string) bool {
		next := r.linked(m, specifier)
		return next == nil && present(specifier) || next != nil && r.exportsNow(next, name, seen)
	})
}

// missingStar names the likeliest source of an export that no file in the bundle has.
func (r *reach) missingStar(m *module) string {
	unknown := ""
	for _, specifier := range m.stars {
		target := m.targets[request{specifier, importKind}]
		if slices.Contains(r.wanted[m], specifier) && r.linked(m, specifier) == nil {
			return specifier
		} else if target == nil || target.problem != "" {
			unknown = cmp.Or(unknown, specifier)
		}
	}
	return cmp.Or(unknown, "./missing-export")
}

// withoutReexports removes export-from declarations, of which an index file may have thousands.
// Line numbers stay the same.
func withoutReexports(source string, remove func(specifier string) bool) string {
	var out strings.Builder
	tokens, copied := jsscan.Tokens(source), 0
	for i := range tokens {
		if specifier, end := reexportAt(tokens, i); end > 0 && !tokens.Match(end, "with") && !tokens.Match(end, "assert") && remove(specifier) {
			from, to := tokens[i].Offset, tokens[end-1].End()
			if out.WriteString(source[copied:from]); !tokens.Match(end, ";") {
				out.WriteString(";")
			}
			out.WriteString(strings.Repeat("\n", strings.Count(source[from:to], "\n")))
			copied = to
		}
	}
	return out.String() + source[copied:]
}
