package bundle

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"lockstep/server/internal/program/jsscan"
)

// Register is the global function to which a file passes its injections and set-up functions.
const Register = "<register>"

// ownModule is the specifier with which a file imports itself.
const ownModule = "<self>"

// addInjections records what a class expects from a framework, and asks for the classes among its
// types. Compiling removes the imports of those.
func (r *reach) addInjections(m *module, class string, distance int) {
	tokens := jsscan.Tokens(m.file.Source)
	imports := importedNames(tokens)
	f := &r.Files[r.indexes[m.path]]
	for _, in := range injectionsOf(tokens, class) {
		if ref, imported := imports[in.Type]; imported {
			in.Specifier, in.Export = ref.specifier, ref.name
			in.Real = r.isClassExport(r.target(m, ref.request), ref.name, make(map[*module]bool))
			if distance <= nearStep && storeType.MatchString(in.Type) && (!in.Real || r.isAbstract(m, ref)) {
				if class, ok := r.redisImplementation(m, ref); ok {
					ref, in.Specifier, in.Export, in.Real = class, class.specifier, class.name, true
				}
			}
			if in.Real {
				r.ask(m, ref, distance, nearStep)
			}
		} else if in.Real = m.isClass(in.Type) && in.Type != class; in.Real {
			defer r.useName(m, in.Type, distance)
		}
		f.Injections = append(f.Injections, in)
	}
}

func (r *reach) isClassExport(m *module, name string, seen map[*module]bool) bool {
	if m == nil || seen[m] || !r.parse(m) {
		return false
	}
	seen[m] = true
	ref, found := m.reexports[name]
	if local := m.exports[name]; local != "" {
		if ref, found = m.imports[local]; !found {
			return m.isClass(local)
		}
	}
	if !found {
		ref = reference{request{r.starWith(m, name, map[*module]bool{m: true}), importKind}, name}
	}
	return ref.specifier != "" && r.isClassExport(r.target(m, ref.request), ref.name, seen)
}

// confirmInjections withdraws the classes that did not fit in the bundle.
func (r *reach) confirmInjections(m *module) {
	injections := r.Files[r.indexes[m.path]].Injections
	for i := range injections {
		if in := &injections[i]; in.Real && in.Specifier != "" {
			target := r.linked(m, in.Specifier)
			in.Real = target != nil && r.exportsNow(target, in.Export, make(map[*module]bool))
		}
	}
}

// injectionsOf reads the typed constructor parameters and decorated properties of a top-level class.
func injectionsOf(t jsscan.List, class string) (injections []Injection) {
	i := 0
	for ; i < len(t) && !t.Match(i, "class", class); i++ {
		if t[i].Nesting() > 0 {
			i = t.Closing(i)
		}
	}
	for angles := 0; i < len(t) && (t[i].Text != "{" || angles > 0); i++ {
		if t[i].Text == "<" {
			angles++
		} else if t[i].Text == ">" {
			angles--
		}
	}
	if i == len(t) {
		return nil
	}
	for body, i := t[i+1:t.Closing(i)], 0; i < len(body); i++ {
		switch {
		case body.Match(i, "constructor", "(") && !body.IsMember(i):
			injections = slices.DeleteFunc(injections, func(in Injection) bool { return in.Param >= 0 }) // those of an overload
			for place, parameter := range splitList(body[i+2 : body.Closing(i+1)]) {
				// A parameter with a default needs no argument.
				if in, end := readInjection(parameter); in.Type != "" && (in.Token != "" || !parameter[end:].Contains("=")) {
					in.Class, in.Param = class, place
					injections = append(injections, in)
				}
			}
		case body[i].Text == "@":
			in, end := readInjection(body[i:])
			if in.Type != "" && slices.ContainsFunc(body[i:i+end], isInjector) {
				in.Class, in.Param = class, -1
				injections = append(injections, in)
			}
			i += end - 1
		case body[i].Nesting() > 0:
			i = body.Closing(i)
		}
	}
	return injections
}

func isInjector(token jsscan.Token) bool {
	name := strings.ToLower(token.Text)
	return token.Kind == jsscan.Name && (strings.Contains(name, "inject") || name == "autowired")
}

var modifiers = []string{"public", "protected", "private", "readonly", "override", "declare"}

// readInjection reads `@Inject(TOKEN) private name: Type`, and returns the index after what it read.
func readInjection(t jsscan.List) (in Injection, i int) {
	var words []string
	for t.Match(i, "@") {
		start := i + 1
		for i += 2; t.Match(i, "."); {
			i += 2
		}
		if t.Match(i, "(") {
			i = t.Closing(i) + 1
		}
		i = min(i, len(t))
		for _, token := range t[start:i] {
			if token.Kind != jsscan.Punct {
				words = append(words, unquoted(token))
			}
		}
	}
	for slices.Contains(modifiers, t.At(i).Text) && t.At(i+1).Kind == jsscan.Name {
		i++
	}
	in.Token, in.Property = strings.Join(words, " "), t.At(i).Text
	colon := i + 1
	if t.Match(colon, "?") || t.Match(colon, "!") {
		colon++
	}
	if t.At(i).Kind == jsscan.Name && t.Match(colon, ":") && t.At(colon+1).Kind == jsscan.Name {
		in.Type, i = t[colon+1].Text, colon+2
	}
	return in, i
}

// registration returns the code with which a file tells lockstep/project about its classes, and the
// imports that the code needs. Neither contains a line break.
func (f *File) registration() (call, imports string) {
	if len(f.Injections)+len(f.SetUp) == 0 {
		return "", ""
	}
	var items []string
	for i, in := range f.Injections {
		members := "owner: () => " + in.Class
		if name := in.Type; in.Real {
			if in.Specifier != "" {
				name = "__injected" + strconv.Itoa(i)
				imports += fmt.Sprintf("import { %s as %s } from %s;", strconv.Quote(in.Export), name, strconv.Quote(in.Specifier))
			}
			members += ", typeValue: () => " + name
		}
		fields, _ := json.Marshal(in) // cannot fail
		items = append(items, "{"+members+", "+string(fields[1:]))
	}
	setUp := slices.Clone(f.SetUp)
	if i := slices.Index(setUp, "default"); i >= 0 {
		setUp[i], imports = "__default", imports+"import __default from "+strconv.Quote(ownModule)+";"
	}
	return fmt.Sprintf(";globalThis[%q]?.(() => ({injections: [%s], setUp: [%s]}));", Register, strings.Join(items, ", "), strings.Join(setUp, ", ")), imports
}
