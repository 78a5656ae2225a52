package coverage

import (
	"encoding/json"
	"slices"

	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/file"
	"github.com/grafana/sobek/unistring"

	"lockstep/server/javascript/syntax"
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

	Called    []string // each is logged when [CallMarker] is first called with its index
	LockCalls string   // logged after AtStart, in parts, with [CallsLogLevel]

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
// before any rewrite. statements are those that will run, and written are all that the file has. It
// returns nil if the request is not valid.
func Read(request []byte, statements, written []ast.Statement, locate syntax.Locator) *Answer {
	var r Request
	if json.Unmarshal(request, &r) != nil {
		return nil
	}

	code := readCode(statements, locate)
	whole := code
	if len(written) > len(statements) && r.Mode != Branches {
		whole = readCode(written, locate)
	}

	answer := &Answer{}
	switch r.Mode {
	case Calls:
		for _, c := range code.sites {
			marker := answer.marker(c.Place, c.node.LeftParenthesis)
			answer.edits = append(answer.edits, func() { markCall(c.node, marker) })
		}
		code.markBypasses(answer)
		whole.markLockCalls(answer)
		answer.Returned = encode(Mark{Returned: true})
	case Branches:
		code.markBranches(answer)
	case Unreached:
		answer.LockCalls = encodeLockCalls(whole.lockCalls(r))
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
	a.Reached = append(a.Reached, encode(Mark{Place: place}))
	return markerCall(Marker, len(a.Reached)-1, at)
}

// markerCall returns a call of [Marker] or [CallMarker].
func markerCall(marker unistring.String, index int, at file.Idx) ast.Expression {
	return &ast.CallExpression{
		Callee:           &ast.Identifier{Name: marker, Idx: at},
		LeftParenthesis:  at,
		ArgumentList:     []ast.Expression{&ast.NumberLiteral{Idx: at, Value: int64(index)}},
		RightParenthesis: at,
	}
}

// prepend returns a block that evaluates a marker and then runs body.
func prepend(marker ast.Expression, body ast.Statement, at file.Idx) *ast.BlockStatement {
	statements := []ast.Statement{&ast.ExpressionStatement{Expression: marker}, body}
	return &ast.BlockStatement{LeftBrace: at, RightBrace: at, List: statements}
}
