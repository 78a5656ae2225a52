package coverage

import (
	"encoding/json"
	"slices"

	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/file"

	"lockstep/server/internal/program/astwalk"
	"lockstep/server/internal/program/syntax"
)

// Marker is the global function that instrumented code calls, with an index into
// [Answer.Reached]. It must return an empty array. No identifier can shadow its name.
const Marker = "<mark>"

// ReturnMarker is the global function, if there is one, that makeCalls() calls once its calls have ended.
const ReturnMarker = "<returned>"

// An Answer holds the text of a program's Log events.
type Answer struct {
	AtStart  []string
	Reached  []string // each is logged when [Marker] is first called with its index
	Returned string   // logged when [ReturnMarker] is called, or "" if there is no such marker

	edits []func()
}

// Instrument adds the markers to the statements that [Read] was given. Call it after any other
// rewrite, so that none of them sees a difference.
func (a *Answer) Instrument() {
	for _, edit := range a.edits {
		edit()
	}
	a.edits = nil
}

// Read answers the encoded [Request] of a bundle. It needs the statements as the user wrote them,
// before any rewrite. It returns nil if the request is not valid.
func Read(request []byte, statements []ast.Statement, locate syntax.Locator) *Answer {
	var r Request
	if json.Unmarshal(request, &r) != nil {
		return nil
	}
	code, answer := readCode(statements, locate), &Answer{}
	switch r.Mode {
	case Calls:
		for _, c := range code.sites {
			marker := answer.marker(c.Place, c.node.LeftParenthesis)
			answer.edits = append(answer.edits, func() { markCall(c.node, marker) })
		}
		code.markBypasses(answer)
		answer.Returned = encode(Mark{Returned: true})
	case Branches:
		code.markBranches(answer)
	case Unreached:
		for _, mark := range code.unreached(r) {
			answer.AtStart = append(answer.AtStart, encode(mark))
		}
	}
	return answer
}

// markCall runs a marker when a call is attempted, without changing the call.
func markCall(call *ast.CallExpression, marker ast.Expression) {
	// Calling a method that does not exist throws before the arguments are evaluated.
	if method, ok := call.Callee.(*ast.DotExpression); ok && syntax.Path(method.Left) != "" {
		method.Left = &ast.SequenceExpression{Sequence: []ast.Expression{marker, method.Left}}
		return
	}
	call.ArgumentList = slices.Insert(call.ArgumentList, 0, ast.Expression(&ast.SpreadElement{Expression: marker}))
}

func encode(m Mark) string {
	text, _ := json.Marshal(m) // every field can be encoded
	return string(text)
}

// marker returns a call that reports a place.
func (a *Answer) marker(place Place, at file.Idx) ast.Expression {
	index := &ast.NumberLiteral{Idx: at, Value: int64(len(a.Reached))}
	a.Reached = append(a.Reached, encode(Mark{Place: place}))
	return &ast.CallExpression{Callee: &ast.Identifier{Name: Marker, Idx: at}, LeftParenthesis: at, RightParenthesis: at, ArgumentList: []ast.Expression{index}}
}

// markBranches instruments the places at which a function that may acquire can decide to go on:
// a handler of errors, a branch, a return, and setting a flag.
func (c *code) markBranches(answer *Answer) {
	counts := make(map[Place]int)
	before := func(at file.Idx, value ast.Expression) ast.Expression {
		var place Place
		if place.File, place.Line = c.locate(at); place.Line == 0 {
			return value
		}
		counts[place]++
		place.Nth = counts[place] - 1
		return &ast.SequenceExpression{Sequence: []ast.Expression{answer.marker(place, at), value}}
	}
	undefined := func(at file.Idx) ast.Expression { return &ast.Identifier{Name: "undefined", Idx: at} }
	block := func(at file.Idx, body ast.Statement) *ast.BlockStatement {
		marker := &ast.ExpressionStatement{Expression: before(at, undefined(at))}
		return &ast.BlockStatement{LeftBrace: at, RightBrace: at, List: []ast.Statement{marker, body}}
	}
	handlers := make(map[any]file.Idx) // by body; they are found now, because a later rewrite may wrap them
	mark := func(node any) {
		switch n := node.(type) {
		case *ast.CatchStatement:
			n.Body = block(n.Catch, n.Body)
		case *ast.IfStatement:
			at := n.Test.Idx0()
			n.Consequent = block(at, n.Consequent)
			if n.Alternate != nil {
				n.Alternate = block(at, n.Alternate)
			}
		case *ast.ReturnStatement:
			if n.Argument == nil {
				n.Argument = undefined(n.Return)
			}
			n.Argument = before(n.Return, n.Argument)
		case *ast.AssignExpression:
			if flag, ok := n.Right.(*ast.BooleanLiteral); ok && flag.Value {
				n.Right = before(flag.Idx, flag)
			}
		case *ast.ExpressionBody:
			if at, ok := handlers[n]; ok {
				n.Expression = before(at, n.Expression)
			}
		case *ast.BlockStatement:
			if at, ok := handlers[n]; ok {
				n.List = slices.Insert(n.List, 0, ast.Statement(block(at, &ast.EmptyStatement{})))
			}
		}
	}
	mayAcquire := slices.DeleteFunc(slices.Clone(c.sites), func(s *call) bool { return s.effects == Releases })
	for _, f := range c.withCallers(mayAcquire) {
		astwalk.Pre(f.body, func(node any) bool {
			if call, ok := node.(*ast.CallExpression); ok {
				_, body := astwalk.Function(errorHandler(call))
				handlers[body] = call.LeftParenthesis
			}
			answer.edits = append(answer.edits, func() { mark(node) })
			return c.functionAt[node] == nil
		})
	}
}

// errorHandler returns the argument of catch() or then() that handles a rejection, or nil.
func errorHandler(call *ast.CallExpression) ast.Expression {
	switch _, name := callee(call.Callee); {
	case name == "catch" && len(call.ArgumentList) == 1:
		return call.ArgumentList[0]
	case name == "then" && len(call.ArgumentList) == 2:
		return call.ArgumentList[1]
	}
	return nil
}

// withCallers returns the functions that have one of the sites, and those that call them, directly or not.
func (c *code) withCallers(sites []*call) (functions []*function) {
	seen := make(map[*function]bool)
	add := func(f *function) {
		if !seen[f] {
			seen[f], functions = true, append(functions, f)
		}
	}
	for _, s := range sites {
		add(s.in)
	}
	callers := make(map[string][]*function)
	for _, call := range c.calls {
		name := syntax.WrittenName(call.Name)
		callers[name] = append(callers[name], call.in)
	}
	for i := 0; i < len(functions); i++ {
		name := syntax.WrittenName(functions[i].name)
		for _, caller := range callers[name] {
			add(caller)
		}
		delete(callers, name)
	}
	return functions
}
