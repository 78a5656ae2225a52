package jsruntime

import (
	"slices"
	"strings"

	"github.com/grafana/sobek"
	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/file"
	"github.com/grafana/sobek/token"

	"lockstep/server/internal/program/astwalk"
	"lockstep/server/internal/program/inline/sites"
)

// A placeholder can intercept calls and conversions, but JavaScript has no hook for a test or
// a comparison. These functions return their argument, unless it is a placeholder.
const (
	decisionMarker        = "<decide>"
	libraryDecisionMarker = "<decide in library>"
)

// missingValue describes a placeholder that came from a missing module.
type missingValue struct {
	module, reason string
	whole          bool // the placeholder is the module itself, not a member
}

// isMissing reports whether no embedded file provides a module.
func isMissing(name string) bool {
	return builtinFile(name) == "" && libraries[name] == "" && name != driverModule && name != sites.Module
}

// specifier returns the module that a call of require or import names, or "" if it is computed.
func specifier(call *ast.CallExpression) string {
	if len(call.ArgumentList) > 0 {
		if literal, ok := call.ArgumentList[0].(*ast.StringLiteral); ok {
			return literal.Value.String()
		}
	}
	return ""
}

// inspectors are the built-in functions that examine an argument without converting it.
var inspectors = strings.Fields("Boolean assign entries has hasOwn includes indexOf is isArray isFinite isInteger isNaN keys stringify values")

// guardDecisions marks every value that is tested, compared or enumerated.
func guardDecisions(tree *ast.Program, own func(file.Idx) bool) {
	guard := func(operands ...*ast.Expression) {
		for _, operand := range operands {
			switch (*operand).(type) {
			case *ast.Identifier, *ast.DotExpression, *ast.PrivateDotExpression, *ast.BracketExpression, *ast.OptionalChain,
				*ast.CallExpression, *ast.AwaitExpression, *ast.BinaryExpression, *ast.ConditionalExpression,
				*ast.AssignExpression, *ast.SequenceExpression:
				if at := (*operand).Idx0(); own(at) {
					*operand = markerCall(decisionMarker, at, *operand)
				} else {
					*operand = markerCall(libraryDecisionMarker, at, *operand)
				}
			}
		}
	}
	astwalk.Post(tree.Body, func(node any) {
		switch n := node.(type) {
		case *ast.IfStatement:
			guard(&n.Test)
		case *ast.ConditionalExpression:
			guard(&n.Test)
		case *ast.WhileStatement:
			guard(&n.Test)
		case *ast.DoWhileStatement:
			guard(&n.Test)
		case *ast.ForStatement:
			guard(&n.Test)
		case *ast.ForInStatement:
			guard(&n.Source)
		case *ast.SwitchStatement:
			guard(&n.Discriminant)
		case *ast.CaseStatement:
			guard(&n.Test)
		case *ast.SpreadElement:
			guard(&n.Expression)
		case *ast.UnaryExpression:
			if name, ok := n.Operand.(*ast.Identifier); ok && n.Operator == token.TYPEOF {
				n.Operand = &ast.ConditionalExpression{ // the name may be undeclared
					Test: &ast.BinaryExpression{
						Operator: token.STRICT_EQUAL, Comparison: true,
						Left:  &ast.UnaryExpression{Operator: token.TYPEOF, Idx: n.Idx, Operand: name},
						Right: &ast.StringLiteral{Idx: n.Idx, Value: "undefined"},
					},
					Consequent: &ast.UnaryExpression{Operator: token.VOID, Idx: n.Idx, Operand: &ast.NullLiteral{Idx: n.Idx}},
					Alternate:  name,
				}
			}
			if n.Operator == token.NOT || n.Operator == token.TYPEOF {
				guard(&n.Operand)
			}
		case *ast.BinaryExpression:
			switch n.Operator {
			case token.EQUAL, token.NOT_EQUAL, token.STRICT_EQUAL, token.STRICT_NOT_EQUAL:
				guard(&n.Left, &n.Right)
			case token.IN:
				guard(&n.Right)
			case token.LOGICAL_AND, token.LOGICAL_OR, token.COALESCE:
				if lastName(n.Right) != "__esModule" { // a compiler's test of a module's format
					guard(&n.Left)
				}
			}
		case *ast.CallExpression:
			if slices.Contains(inspectors, lastName(n.Callee)) {
				for i := range n.ArgumentList {
					guard(&n.ArgumentList[i])
				}
			}
		}
	})
}

// lastName returns b for the expressions b and a.b, and otherwise "".
func lastName(expression ast.Expression) string {
	switch e := expression.(type) {
	case *ast.Identifier:
		return e.Name.String()
	case *ast.DotExpression:
		return e.Identifier.Name.String()
	}
	return ""
}

// guardsEmbedded reports whether an embedded file needs [guardDecisions], because it might
// get one of the program's missing values as an option of a client or a lock.
func (c *compiled) guardsEmbedded(file string) bool {
	return len(c.missing) > 0 && (strings.HasPrefix(file, npmDir) || strings.Contains(file, "redis"))
}

// decide implements [decisionMarker].
func (p *process) decide(call sobek.FunctionCall) sobek.Value {
	if object, ok := call.Argument(0).(*sobek.Object); ok {
		if value, missing := p.placeholders[object]; missing {
			p.unsupported(value.reason)
		}
	}
	return call.Argument(0)
}

// decideInLibrary implements [libraryDecisionMarker]. Libraries and esbuild's helpers may
// inspect a module, and test for their own optional dependencies.
func (p *process) decideInLibrary(call sobek.FunctionCall) sobek.Value {
	if object, ok := call.Argument(0).(*sobek.Object); ok {
		if value, missing := p.placeholders[object]; missing && !value.whole && slices.Contains(p.code.missing, value.module) {
			p.unsupported(value.reason)
		}
	}
	return call.Argument(0)
}
