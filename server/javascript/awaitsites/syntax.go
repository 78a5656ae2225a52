package awaitsites

import (
	"fmt"
	"slices"
	"strings"

	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/file"
	"github.com/grafana/sobek/token"
	"github.com/grafana/sobek/unistring"

	"lockstep/server/javascript/syntax"
)

// hook returns a call of a method of [Marker].
func hook(method string, at file.Idx, args ...ast.Expression) *ast.CallExpression {
	callee := &ast.DotExpression{
		Left:       &ast.Identifier{Name: Marker, Idx: at},
		Identifier: ast.Identifier{Name: unistring.String(method), Idx: at},
	}
	return &ast.CallExpression{Callee: callee, LeftParenthesis: at, RightParenthesis: at, ArgumentList: args}
}

func stringAt(at file.Idx, text string) ast.Expression {
	return &ast.StringLiteral{Idx: at, Value: unistring.NewFromString(text)}
}

func numberAt(at file.Idx, n int) ast.Expression {
	return &ast.NumberLiteral{Idx: at, Literal: fmt.Sprint(n), Value: int64(n)}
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

// fingerprint is equal for expressions that differ only in their formatting.
func fingerprint(e ast.Expression) string {
	parts := syntax.Mentions(e)
	syntax.WalkPre(e, func(node any) bool {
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

// local returns the ancestors up to the innermost function, which comes first if there is one.
func local(ancestors []any) []any {
	for i, node := range slices.Backward(ancestors) {
		if syntax.IsFunction(node) {
			return ancestors[i:]
		}
	}
	return ancestors
}

// ending returns the statement that leaves a branch, or nil if control can reach its end.
func ending(statement ast.Statement) ast.Statement {
	switch n := statement.(type) {
	case *ast.ReturnStatement, *ast.ThrowStatement, *ast.BranchStatement:
		return n
	case *ast.ExpressionStatement:
		if syntax.Describe(n.Expression) == "process.exit()" {
			return n
		}
	case *ast.BlockStatement:
		if len(n.List) > 0 {
			return ending(n.List[len(n.List)-1])
		}
	}
	return nil
}

// aborts reports whether a result of [ending] throws or ends the process.
func aborts(exit ast.Statement) bool {
	switch exit.(type) {
	case *ast.ThrowStatement, *ast.ExpressionStatement:
		return true
	}
	return false
}

func continues(statement ast.Statement) bool {
	branch, ok := statement.(*ast.BranchStatement)
	return ok && branch.Token == token.CONTINUE
}

// isPath reports whether an expression only reads variables and properties, so that it can be
// evaluated twice.
func isPath(e ast.Expression) bool { return syntax.Path(e) != "" }
