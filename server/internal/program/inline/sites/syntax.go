package sites

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/file"
	"github.com/grafana/sobek/token"
	"github.com/grafana/sobek/unistring"

	"lockstep/server/internal/program/astwalk"
)

// hook returns a call of a method of [Marker].
func hook(method string, at file.Idx, args ...ast.Expression) *ast.CallExpression {
	callee := &ast.DotExpression{Left: &ast.Identifier{Name: Marker, Idx: at}, Identifier: ast.Identifier{Name: unistring.String(method), Idx: at}}
	return &ast.CallExpression{Callee: callee, LeftParenthesis: at, RightParenthesis: at, ArgumentList: args}
}

func stringAt(at file.Idx, text string) ast.Expression {
	return &ast.StringLiteral{Idx: at, Value: unistring.NewFromString(text)}
}

func numberAt(at file.Idx, n int) ast.Expression {
	return &ast.NumberLiteral{Idx: at, Literal: fmt.Sprint(n), Value: int64(n)}
}

// bare removes the nodes that mark an optional chain.
func bare(e ast.Expression) ast.Expression {
	for {
		switch n := e.(type) {
		case *ast.OptionalChain:
			e = n.Expression
		case *ast.Optional:
			e = n.Expression
		default:
			return e
		}
	}
}

// lastName returns b for the expressions b and a.b, and otherwise "".
func lastName(e ast.Expression) string {
	switch n := bare(e).(type) {
	case *ast.Identifier:
		return n.Name.String()
	case *ast.DotExpression:
		return n.Identifier.Name.String()
	case *ast.PrivateDotExpression:
		return n.Identifier.Name.String()
	case *ast.PrivateIdentifier:
		return n.Name.String()
	case *ast.StringLiteral:
		return n.Value.String()
	}
	return ""
}

// isPath reports whether an expression only reads variables and properties, so that it can be
// evaluated twice.
func isPath(e ast.Expression) bool {
	switch n := e.(type) {
	case *ast.Identifier, *ast.ThisExpression:
		return true
	case *ast.DotExpression:
		return isPath(n.Left)
	case *ast.PrivateDotExpression:
		return isPath(n.Left)
	}
	return false
}

// isOptional reports whether an expression is a part of an optional chain that cannot be moved
// out of it.
func isOptional(e ast.Expression) bool {
	switch n := e.(type) {
	case *ast.Optional:
		return true
	case *ast.DotExpression:
		return isOptional(n.Left)
	case *ast.PrivateDotExpression:
		return isOptional(n.Left)
	case *ast.BracketExpression:
		return isOptional(n.Left)
	case *ast.CallExpression:
		return isOptional(n.Callee)
	}
	return false
}

// describe returns an expression without its arguments, as in db.invoices.create().
func describe(e ast.Expression) string {
	switch n := bare(e).(type) {
	case *ast.Identifier:
		return n.Name.String()
	case *ast.ThisExpression:
		return "this"
	case *ast.SuperExpression:
		return "super"
	case *ast.DotExpression:
		return describe(n.Left) + "." + n.Identifier.Name.String()
	case *ast.PrivateDotExpression:
		return describe(n.Left) + ".#" + n.Identifier.Name.String()
	case *ast.CallExpression:
		return describe(n.Callee) + "()"
	case *ast.NewExpression:
		return "new " + describe(n.Callee) + "()"
	case *ast.SequenceExpression:
		return describe(n.Sequence[len(n.Sequence)-1])
	}
	return "(...)"
}

// mentions returns the variables, properties and strings of some code, with repetitions.
func mentions(code any) (found []string) {
	astwalk.Pre(code, func(node any) bool {
		if short, ok := node.(*ast.PropertyShort); ok {
			found = append(found, short.Name.Name.String())
		} else if e, ok := node.(ast.Expression); ok && bare(e) == e && lastName(e) != "" {
			found = append(found, lastName(e))
		}
		return true
	})
	return found
}

// fingerprint is equal for expressions that differ only in their formatting.
func fingerprint(e ast.Expression) string {
	parts := mentions(e)
	astwalk.Pre(e, func(node any) bool {
		switch n := node.(type) {
		case *ast.NumberLiteral:
			parts = append(parts, fmt.Sprint(n.Value))
		case *ast.BooleanLiteral:
			parts = append(parts, n.Literal)
		case *ast.TemplateElement:
			parts = append(parts, n.Literal)
		default:
			parts = append(parts, fmt.Sprintf("%T", node))
		}
		return true
	})
	return strings.Join(parts, "\x00")
}

// opening returns where a function's parameters begin. The parser leaves that unset for some
// arrow functions.
func opening(literal any) file.Idx {
	params, _ := astwalk.Function(literal)
	return cmp.Or(params.Opening, literal.(ast.Expression).Idx0())
}

// local returns the ancestors up to the innermost function, which comes first if there is one.
func local(ancestors []any) []any {
	for i, node := range slices.Backward(ancestors) {
		if astwalk.IsFunction(node) {
			return ancestors[i:]
		}
	}
	return ancestors
}

// contains reports whether some code has a node of type T.
func contains[T any](code any) (found bool) {
	astwalk.Pre(code, func(node any) bool {
		_, is := node.(T)
		found = found || is
		return !found
	})
	return found
}

// chained returns the method of a call of then, catch or finally, and where its promise is.
func chained(e ast.Expression) (method string, promise *ast.Expression) {
	if call, ok := bare(e).(*ast.CallExpression); ok {
		if dot, ok := call.Callee.(*ast.DotExpression); ok && slices.Contains([]string{"then", "catch", "finally"}, lastName(dot)) {
			return lastName(dot), &dot.Left
		}
	}
	return "", nil
}

// ending returns the statement that leaves a branch, or nil if control can reach its end.
func ending(statement ast.Statement) ast.Statement {
	switch n := statement.(type) {
	case *ast.ReturnStatement, *ast.ThrowStatement, *ast.BranchStatement:
		return n
	case *ast.BlockStatement:
		if len(n.List) > 0 {
			return ending(n.List[len(n.List)-1])
		}
	}
	return nil
}

func continues(statement ast.Statement) bool {
	branch, ok := statement.(*ast.BranchStatement)
	return ok && branch.Token == token.CONTINUE
}
