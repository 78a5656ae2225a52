package coverage

import (
	"strings"

	"github.com/grafana/sobek/ast"

	"lockstep/server/internal/program/astwalk"
)

// code is the analysis's model of a program. It has no types, so it matches functions and
// properties by name.
type code struct {
	locate     Locator
	calls      []*call // in the user's files
	sites      []*call // the calls that may write to Redis
	bypasses   []*bypass
	scripts    []script
	functions  map[string][]*function
	functionAt map[any]*function // by syntax node
	members    map[string][]value
	counts     map[Place]int
}

// A function is a function with a name, or the top level. Its callbacks count as part of it.
type function struct {
	name   string
	parent *function
	class  *ast.ClassLiteral // nil outside a class
	body   any
	sites  []*call
	result []value // what it returns
}

// A scope holds the variables of a function, whether or not it has a name.
type scope struct {
	parent    *scope
	variables map[string]value // a parameter has no expression
}

// A value is an expression with its surroundings.
type value struct {
	ast.Expression
	scope *scope
}

type call struct {
	Place
	node     *ast.CallExpression
	scope    *scope
	in       *function
	receiver string // such as "this.redis"; "" for a plain function
	lastLine int    // of the chain of calls that it belongs to

	// These are set for a site.
	effects       Effects
	command       string // in lower case, if it is one of writes
	key           value
	onCollections bool        // it writes only to hashes, lists or sets
	script        bool        // it runs a Lua script
	library       bool        // it is named like a method of a lock library
	wraps         []*function // the user's wrappers that it may call
	vague         bool        // objects other than Redis clients have such a method too
}

func readCode(statements []ast.Statement, locate Locator) *code {
	c := &code{
		locate: locate, functions: make(map[string][]*function), functionAt: make(map[any]*function),
		members: make(map[string][]value), counts: make(map[Place]int),
	}
	r := &reader{code: c, names: make(map[any]string), chainEnds: make(map[any]int)}
	r.walk(statements, &function{body: statements}, &scope{variables: make(map[string]value)}, nil)
	c.findSites()
	return c
}

type reader struct {
	*code
	names     map[any]string // of function nodes, from what they are assigned to
	chainEnds map[any]int    // of call nodes, the line on which a later call of the chain ends
}

func (r *reader) walk(root any, in *function, s *scope, class *ast.ClassLiteral) {
	member := func(name string, e ast.Expression) {
		if name != "" && e != nil {
			r.members[name], r.names[unwrap(e)] = append(r.members[name], value{e, s}), name
		}
	}
	astwalk.Pre(root, func(node any) bool {
		switch n := node.(type) {
		case *ast.ClassLiteral:
			r.walk(n.Body, in, s, n)
			return false
		case *ast.FunctionLiteral:
			if n.Name != nil && r.names[n] == "" {
				r.names[n] = n.Name.Name.String()
			}
			r.enter(n, n.ParameterList, n.Body, in, s, class)
			return false
		case *ast.ArrowFunctionLiteral:
			r.enter(n, n.ParameterList, n.Body, in, s, class)
			return false
		case *ast.Binding:
			if name := nameOf(n.Target); name != "" && n.Initializer != nil {
				s.variables[name], r.names[unwrap(n.Initializer)] = value{n.Initializer, s}, name
			}
		case *ast.AssignExpression:
			if receiver, name := callee(n.Left); receiver != "" {
				member(name, n.Right)
			} else if name != "" { // esbuild turns a module's constants into assignments
				r.names[unwrap(n.Right)] = name
				if _, known := s.lookup(name); !known {
					s.root().variables[name] = value{n.Right, s}
				}
			}
		case *ast.PropertyKeyed:
			member(nameOf(n.Key), n.Value)
		case *ast.FieldDefinition:
			member(nameOf(n.Key), n.Initializer)
		case *ast.MethodDefinition:
			member(nameOf(n.Key), n.Body)
		case *ast.StringLiteral, *ast.TemplateLiteral:
			r.noteScript(value{n.(ast.Expression), s})
		case *ast.IfStatement:
			r.noteBypass(n, in, s)
		case *ast.ReturnStatement:
			in.result = append(in.result, value{n.Argument, s})
		case *ast.CallExpression:
			r.call(n, in, s)
			if nameOf(n.Callee) == "__publicField" && len(n.ArgumentList) == 3 { // esbuild's form of a field
				member(nameOf(n.ArgumentList[1]), n.ArgumentList[2])
			}
		}
		return true
	})
}

func (r *reader) enter(node any, parameters *ast.ParameterList, body ast.ConciseBody, in *function, outer *scope, class *ast.ClassLiteral) {
	s := &scope{parent: outer, variables: make(map[string]value)}
	for _, p := range parameters.List {
		s.variables[nameOf(p.Target)] = value{}
	}
	s.variables[nameOf(parameters.Rest)] = value{}
	// esbuild wraps a module in a function that is named like "bundle:1".
	if name := r.names[node]; name != "" && !strings.ContainsAny(name, ":./") {
		in = &function{name: name, parent: in, class: class, body: body}
		r.functions[name], r.functionAt[node] = append(r.functions[name], in), in
		if concise, ok := body.(*ast.ExpressionBody); ok {
			in.result = []value{{concise.Expression, s}}
		}
	}
	r.walk(body, in, s, class)
}

func (r *reader) call(n *ast.CallExpression, in *function, s *scope) {
	c := &call{node: n, scope: s, in: in}
	c.receiver, c.Name = callee(n.Callee)
	at := n.LeftParenthesis
	left, name := split(n.Callee)
	if name != nil {
		at = name.Idx
	}
	if c.File, c.Line = r.locate(at); c.Line == 0 || c.Name == "" {
		return
	}
	_, c.lastLine = r.locate(n.RightParenthesis)
	c.lastLine = max(c.lastLine, c.Line, r.chainEnds[n])
	if previous, ok := left.(*ast.CallExpression); ok {
		r.chainEnds[previous] = c.lastLine
	}
	r.counts[c.Place]++
	c.Nth = r.counts[c.Place] - 1
	r.calls = append(r.calls, c)
}

func (s *scope) lookup(name string) (value, bool) {
	for ; s != nil; s = s.parent {
		if v, ok := s.variables[name]; ok {
			return v, true
		}
	}
	return value{}, false
}

func (s *scope) root() *scope {
	for s.parent != nil {
		s = s.parent
	}
	return s
}

// unwrap removes what does not change an expression's value: await, optional chaining, and
// esbuild's __name(fn, "name").
func unwrap(e ast.Expression) ast.Expression {
	for {
		switch n := e.(type) {
		case *ast.AwaitExpression:
			e = n.Argument
		case *ast.Optional:
			e = n.Expression
		case *ast.OptionalChain:
			e = n.Expression
		case *ast.CallExpression:
			if nameOf(n.Callee) != "__name" || len(n.ArgumentList) == 0 {
				return e
			}
			e = n.ArgumentList[0]
		default:
			return e
		}
	}
}

// nameOf returns the text of an identifier or a string, or "".
func nameOf(e ast.Expression) string {
	switch n := e.(type) {
	case *ast.Identifier:
		return n.Name.String()
	case *ast.PrivateIdentifier:
		return n.Name.String()
	case *ast.StringLiteral:
		return n.Value.String()
	}
	return ""
}

// split returns the object and the name of a member, or nil and the name of a variable.
func split(e ast.Expression) (object ast.Expression, name *ast.Identifier) {
	switch n := unwrap(e).(type) {
	case *ast.Identifier:
		return nil, n
	case *ast.DotExpression:
		return unwrap(n.Left), &n.Identifier
	case *ast.PrivateDotExpression:
		return unwrap(n.Left), &n.Identifier.Identifier
	case *ast.BracketExpression:
		if text, ok := n.Member.(*ast.StringLiteral); ok {
			return unwrap(n.Left), &ast.Identifier{Name: text.Value, Idx: text.Idx}
		}
	case *ast.SequenceExpression: // compilers write (0, module.f)()
		return split(n.Sequence[len(n.Sequence)-1])
	}
	return nil, nil
}

// callee returns the path of a member's object, and the member's name.
func callee(e ast.Expression) (receiver, name string) {
	object, member := split(e)
	if member == nil {
		return "", ""
	}
	if object != nil {
		receiver = pathOf(object)
	}
	return receiver, member.Name.String()
}

// maxPath is how many of its last names a path keeps.
const maxPath = 4

// pathOf writes an expression as in "this.getClient()". What has no name is "?".
func pathOf(e ast.Expression) (path string) {
	for range maxPath {
		suffix := ""
		if call, ok := e.(*ast.CallExpression); ok {
			e, suffix = call.Callee, "()"
		}
		if _, ok := e.(*ast.ThisExpression); ok {
			return "this" + path
		}
		object, name := split(e)
		switch {
		case name == nil:
			return "?" + path
		case object == nil:
			return name.Name.String() + suffix + path
		}
		e, path = object, "."+name.Name.String()+suffix+path
	}
	return path
}
