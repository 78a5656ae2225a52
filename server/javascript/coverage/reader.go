package coverage

import (
	"cmp"
	"strings"

	"github.com/grafana/sobek/ast"

	"lockstep/server/javascript/syntax"
)

func readCode(statements []ast.Statement, locate syntax.Locator) *code {
	c := &code{
		locate:     locate,
		counts:     make(placeCounts),
		callAt:     make(map[*ast.CallExpression]*call),
		functionAt: make(map[any]*function),
		functions:  make(map[string][]*function),
		members:    make(map[string][]value),
	}
	r := &reader{code: c, names: make(map[any]string), chainEnds: make(map[any]int)}
	r.walk(statements, &function{body: statements}, &scope{variables: make(map[string]value)}, nil)
	c.findSites()
	return c
}

// A reader builds the [code] in one walk of the syntax tree.
type reader struct {
	*code
	names     map[any]string // of function nodes, from what they are assigned to
	chainEnds map[any]int    // of call nodes, the line on which a later call of the chain ends
	statement ast.Expression // of the latest expression statement, without its await
}

func (r *reader) walk(root any, in *function, s *scope, class *ast.ClassLiteral) {
	syntax.WalkPre(root, func(node any) bool {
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
		case *ast.ExpressionStatement:
			r.statement = syntax.Unwrap(n.Expression)
		case *ast.CallExpression:
			r.noteCall(n, in, s)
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
	assignment, assigns := node.(*ast.AssignExpression)
	switch {
	case declares:
		s.variables[name] = value{e, s}
	case assigns && syntax.Name(assignment.Left) != "": // esbuild turns a module's constants into assignments
		if _, known := s.lookup(name); !known {
			s.root().variables[name] = value{e, s}
		}
	case !syntax.IsFunction(node):
		r.members[name] = append(r.members[name], value{e, s})
	}
}

// enter reads a function literal. An anonymous one gets a scope, but remains a part of in.
func (r *reader) enter(node any, in *function, outer *scope, class *ast.ClassLiteral) {
	parameters, body := syntax.Function(node)
	s := &scope{parent: outer, variables: make(map[string]value)}
	for _, p := range parameters.List {
		s.variables[syntax.Name(p.Target)] = value{}
	}
	s.variables[syntax.Name(parameters.Rest)] = value{}

	// esbuild wraps a module in a function that is named like "bundle:1".
	name := r.names[node]
	if name != "" && !strings.ContainsAny(name, ":./") {
		in = &function{name: name, parent: in, class: class, body: body, parameters: parameters, scope: s}
		r.functions[name] = append(r.functions[name], in)
		r.functionAt[node] = in
		if concise, ok := body.(*ast.ExpressionBody); ok {
			in.result = []value{{concise.Expression, s}}
		}
	}
	r.walk(body, in, s, class)
}

// noteCall records a call of a named function or method in the user's files.
func (r *reader) noteCall(n *ast.CallExpression, in *function, s *scope) {
	receiver, name := callee(n.Callee)
	if name == "" {
		return
	}
	object, member := splitMember(n.Callee)
	place, ok := r.placeAt(member.Idx, name)
	if !ok {
		return
	}

	// In multi().set().exec(), the last call is visited first, and passes on where the chain ends.
	_, closingLine := r.locate(n.RightParenthesis)
	lastLine := max(closingLine, place.Line, r.chainEnds[n])
	if previous, ok := object.(*ast.CallExpression); ok {
		r.chainEnds[previous] = lastLine
	}

	c := &call{Place: r.counts.number(place), node: n, scope: s, in: in, receiver: receiver, lastLine: lastLine}
	c.discarded = r.statement == n
	r.calls = append(r.calls, c)
	r.callAt[n] = c
	if c.isTimer() {
		r.repeaters = append(r.repeaters, n)
	}
}
