package coverage

import (
	"cmp"
	"strings"

	"github.com/grafana/sobek/ast"

	"lockstep/server/internal/program/astwalk"
	"lockstep/server/internal/program/syntax"
)

// code is the analysis's model of a program. It has no types, so it matches functions and
// properties by name.
type code struct {
	locate     syntax.Locator
	calls      []*call // in the user's files
	sites      []*call // the calls that may write to Redis
	repeaters  []any   // the timers and the while loops
	callAt     map[*ast.CallExpression]*call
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
	command       string // in lower case, if it is a plain command
	key           value
	onCollections bool        // it writes only to hashes, lists or sets
	script        bool        // it runs a Lua script
	library       bool        // it is named like a method of a lock library
	wraps         []*function // the user's wrappers that it may call
	vague         bool        // objects other than Redis clients have such a method too
}

func readCode(statements []ast.Statement, locate syntax.Locator) *code {
	c := &code{
		locate: locate, functions: make(map[string][]*function), functionAt: make(map[any]*function),
		members: make(map[string][]value), counts: make(map[Place]int), callAt: make(map[*ast.CallExpression]*call),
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
	astwalk.Pre(root, func(node any) bool {
		r.define(node, s)
		switch n := node.(type) {
		case *ast.ClassLiteral:
			r.walk(n.Body, in, s, n)
			return false
		case *ast.FunctionLiteral, *ast.ArrowFunctionLiteral:
			r.enter(n, in, s, class)
			return false
		case *ast.StringLiteral, *ast.TemplateLiteral:
			r.noteScript(value{n.(ast.Expression), s})
		case *ast.IfStatement:
			r.noteBypass(n, in, s)
		case *ast.WhileStatement, *ast.DoWhileStatement:
			r.repeaters = append(r.repeaters, n)
		case *ast.ReturnStatement:
			in.result = append(in.result, value{n.Argument, s})
		case *ast.CallExpression:
			r.call(n, in, s)
		}
		return true
	})
}

// define records the variable or the member to which a node gives a value.
func (r *reader) define(node any, s *scope) {
	name, e := syntax.Definition(node)
	if name == "" {
		return
	}
	r.names[e] = cmp.Or(r.names[e], name)
	_, declares := node.(*ast.Binding)
	switch assignment, assigns := node.(*ast.AssignExpression); {
	case declares:
		s.variables[name] = value{e, s}
	case assigns && syntax.Name(assignment.Left) != "": // esbuild turns a module's constants into assignments
		if _, known := s.lookup(name); !known {
			s.root().variables[name] = value{e, s}
		}
	case !astwalk.IsFunction(node):
		r.members[name] = append(r.members[name], value{e, s})
	}
}

func (r *reader) enter(node any, in *function, outer *scope, class *ast.ClassLiteral) {
	parameters, body := astwalk.Function(node)
	s := &scope{parent: outer, variables: make(map[string]value)}
	for _, p := range parameters.List {
		s.variables[syntax.Name(p.Target)] = value{}
	}
	s.variables[syntax.Name(parameters.Rest)] = value{}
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
	r.calls, r.callAt[n] = append(r.calls, c), c
	if c.isTimer() {
		r.repeaters = append(r.repeaters, n)
	}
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

// split returns the object and the name of a member, or nil and the name of a variable.
func split(e ast.Expression) (object ast.Expression, name *ast.Identifier) {
	switch n := syntax.Unwrap(e).(type) {
	case *ast.Identifier:
		return nil, n
	case *ast.DotExpression:
		return syntax.Unwrap(n.Left), &n.Identifier
	case *ast.PrivateDotExpression:
		return syntax.Unwrap(n.Left), &n.Identifier.Identifier
	case *ast.BracketExpression:
		if text, ok := n.Member.(*ast.StringLiteral); ok {
			return syntax.Unwrap(n.Left), &ast.Identifier{Name: text.Value, Idx: text.Idx}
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
		receiver = syntax.Describe(object)
	}
	return receiver, member.Name.String()
}
