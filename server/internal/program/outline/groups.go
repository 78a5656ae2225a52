package outline

import (
	"cmp"
	"slices"
	"strings"

	"github.com/grafana/sobek/ast"

	"lockstep/server/internal/program/astwalk"
)

// maxListed bounds the groups of a file and the functions of a group.
const maxListed = 60

// property is a named function of an object.
type property struct {
	name  string
	value ast.Expression
}

func (r *reader) groups() []Group {
	// A compiler's aliases, which start with an underscore, come last.
	order := slices.Clone(r.top.order)
	slices.SortStableFunc(order, func(a, b string) int { return cmp.Compare(rank(a), rank(b)) })
	var loose Group
	var existing, made []Group
	for _, name := range order {
		value := r.top.resolve(r.top.values[name])
		if r.listed[value] || strings.Contains(name, ".prototype") || strings.HasPrefix(name, "this") {
			continue
		}
		r.listed[value] = true
		if methods := r.methods(name, value, false); len(methods) > 0 {
			made = append(made, r.class(Group{Path: name, Make: Construct}, name, value))
		} else if isFunction(value) {
			loose.Functions = append(loose.Functions, r.function(functionName(name, value), name, value))
			if g := r.factory(name, value); len(g.Functions) > 0 {
				made = append(made, g)
			}
		}
		if g := r.object(Group{Path: name}, value, r.top); len(g.Functions) > 0 {
			if name == "module.exports" && len(g.Params) == 0 && len(g.Injected) == 0 {
				for _, f := range g.Functions {
					f.Path = name + f.Path
					loose.Functions = append(loose.Functions, f)
				}
			} else {
				existing = append(existing, g)
			}
		}
	}
	groups := slices.Concat([]Group{loose}, existing, made)
	for i := range groups {
		groups[i].Functions = groups[i].Functions[:min(len(groups[i].Functions), maxListed)]
	}
	return groups[:min(len(groups), maxListed)]
}

func rank(name string) int {
	if strings.HasPrefix(name, "_") {
		return 1
	}
	return 0
}

func functionName(path string, value ast.Expression) string {
	if literal, ok := value.(*ast.FunctionLiteral); ok && literal.Name != nil && path == "module.exports" {
		return literal.Name.Name.String()
	}
	return path[strings.LastIndex(path, ".")+1:]
}

func (r *reader) function(name, path string, value ast.Expression) Function {
	params, body := function(value)
	u := r.newUsage()
	f := Function{Name: name, Path: path, Line: r.Line(params.Opening), Params: u.parameters(params), Locks: r.graph.locks(names(body)), Reaches: r.graph.reaches(body)}
	u.read(body)
	return f
}

// object adds the functions of an object literal, of an instance, or a class's static ones.
func (r *reader) object(g Group, value ast.Expression, s *scope) Group {
	switch n := value.(type) {
	case *ast.NewExpression:
		return r.class(g, path(n.Callee), s.resolve(n.Callee))
	case *ast.ClassLiteral:
		g.Injected = r.injected(n, r.methods("", n, true))
		return r.withFunctions(g, r.methods("", n, true))
	}
	return r.withFunctions(g, properties(value, s))
}

func properties(value ast.Expression, s *scope) (found []property) {
	literal, ok := value.(*ast.ObjectLiteral)
	if !ok {
		return nil
	}
	for _, p := range literal.Value {
		switch p := p.(type) {
		case *ast.PropertyShort:
			found = append(found, property{p.Name.Name.String(), s.resolve(&p.Name)})
		case *ast.PropertyKeyed:
			if p.Kind != ast.PropertyKindGet && p.Kind != ast.PropertyKindSet {
				found = append(found, property{keyName(p.Key), s.resolve(p.Value)})
			}
		}
	}
	return found
}

func (r *reader) withFunctions(g Group, members []property) Group {
	for _, m := range members {
		if m.name != "" && m.name != "constructor" && isFunction(m.value) && !r.listed[m.value] {
			g.Functions = append(g.Functions, r.function(m.name, "."+m.name, m.value))
		}
	}
	return g
}

// methods returns the members of a class, with inherited ones last, or of a constructor
// function's prototype.
func (r *reader) methods(name string, class ast.Expression, static bool) (found []property) {
	if isFunction(class) {
		for _, key := range r.top.order {
			if method, ok := strings.CutPrefix(key, name+".prototype."); ok {
				found = append(found, property{method, r.top.resolve(r.top.values[key])})
			}
		}
		return append(found, properties(r.top.values[name+".prototype"], r.top)...)
	}
	add := func(name string, value ast.Expression) {
		if !slices.ContainsFunc(found, func(p property) bool { return p.name == name }) {
			found = append(found, property{name, unwrap(value)})
		}
	}
	for _, literal := range r.lineage(class) {
		for _, element := range literal.Body {
			switch n := element.(type) {
			case *ast.MethodDefinition:
				if n.Static == static && n.Kind == ast.PropertyKindMethod {
					add(keyName(n.Key), n.Body)
				}
				if keyName(n.Key) == "constructor" && !static { // TypeScript moves field initializers here
					assigned := declarations(n.Body.Body.List)
					for _, key := range assigned.order {
						if field, ok := strings.CutPrefix(key, "this."); ok && identifier.MatchString(field) && isFunction(unwrap(assigned.values[key])) {
							add(field, assigned.values[key])
						}
					}
				}
			case *ast.FieldDefinition:
				if n.Static == static && isFunction(unwrap(n.Initializer)) {
					add(keyName(n.Key), n.Initializer)
				}
			}
		}
	}
	return found
}

// lineage returns a class and the ancestors that the file defines.
func (r *reader) lineage(class ast.Expression) (classes []*ast.ClassLiteral) {
	for literal, ok := class.(*ast.ClassLiteral); ok && len(classes) < 8; literal, ok = r.top.resolve(literal.SuperClass).(*ast.ClassLiteral) {
		classes = append(classes, literal)
	}
	return classes
}

func (r *reader) class(g Group, name string, class ast.Expression) Group {
	methods := r.methods(name, class, false)
	constructor := class
	if i := slices.IndexFunc(methods, func(p property) bool { return p.name == "constructor" }); i >= 0 && !isFunction(class) {
		constructor = methods[i].value
	}
	if params, body := function(constructor); params != nil && g.Make != Call {
		u := r.newUsage()
		g.Params, g.Reaches = u.parameters(params), r.graph.reaches(body)
		u.read(body)
		u.keepProperties()
		for _, m := range methods {
			if m.value != constructor {
				u.read(m.value)
			}
		}
	}
	g.Injected = r.injected(class, methods)
	return r.withFunctions(g, methods)
}

// injected returns the properties of this that the methods use and the class never sets.
func (r *reader) injected(class ast.Expression, methods []property) []*Value {
	if isFunction(class) {
		return nil
	}
	set := make(map[string]bool)
	astwalk.Post(r.statements, func(node any) {
		switch n := node.(type) {
		case *ast.AssignExpression:
			// esbuild initializes every field that has a standard decorator.
			set[lastName(n.Left)] = set[lastName(n.Left)] || !slices.Contains(names(n.Right), "__runInitializers")
		case *ast.MethodDefinition:
			set[keyName(n.Key)] = true
		case *ast.FieldDefinition:
			set[keyName(n.Key)] = set[keyName(n.Key)] || n.Initializer != nil
		}
	})
	u := r.newUsage()
	this := &Value{}
	u.roots["this"] = this
	for _, m := range methods {
		u.read(m.value)
	}
	return slices.DeleteFunc(this.Members, func(v *Value) bool { return set[v.Name] || len(v.Members) == 0 || strings.HasPrefix(v.Name, "#") })
}

// factory describes a function by the object or function that it returns.
func (r *reader) factory(name string, value ast.Expression) Group {
	params, body := function(value)
	g := Group{Path: name, Make: Call}
	local := &scope{parent: r.top}
	var returned ast.Expression
	switch n := body.(type) {
	case *ast.ExpressionBody:
		returned = n.Expression
	case *ast.BlockStatement:
		local = declarations(n.List)
		local.parent = r.top
		for _, statement := range n.List {
			if last, ok := statement.(*ast.ReturnStatement); ok {
				returned = last.Argument
			}
		}
	}
	u := r.newUsage()
	g.Params = u.parameters(params)
	u.read(body)
	product := local.resolve(returned)
	if !isFunction(product) {
		return r.object(g, product, local)
	}
	if f := r.function(cmp.Or(path(unwrap(returned)), functionName("module.exports", product)), "", product); f.Locks {
		g.Functions = []Function{f}
	}
	return g
}
