package awaitsites

import (
	"regexp"
	"slices"
	"strings"

	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/file"
	"github.com/grafana/sobek/token"

	"lockstep/server/javascript/syntax"
)

// maxGuardWeight is the largest [weight] of a branch that only gives up.
const maxGuardWeight = 2

var (
	comparisons = []token.Token{
		token.EQUAL, token.NOT_EQUAL, token.STRICT_EQUAL, token.STRICT_NOT_EQUAL,
		token.LESS, token.LESS_OR_EQUAL, token.GREATER, token.GREATER_OR_EQUAL, token.INSTANCEOF,
	}

	// inspectors are the built-in functions that answer a question about their argument.
	inspectors = strings.Fields("Boolean hasOwn includes isArray isFinite isInteger isNaN isSafeInteger test")

	connectionState = regexp.MustCompile(`(?i)^(status|(is)?(redis)?(ready|open|connected|available|healthy))$`)
)

// visitCondition makes sites of the tests in a node. A stand-in is an object, so it would always be
// truthy. With M for the [Marker], if (user.active) on line 7 therefore becomes
//
//	if (M.test("7", user.active))
//
// and the marker decides the outcome if the value is a stand-in.
func (m *marker) visitCondition(node any, ancestors []any) {
	switch n := node.(type) {
	case *ast.IfStatement:
		m.condition(&n.Test, m.branch(n, ancestors), n.If)
	case *ast.ConditionalExpression:
		m.condition(&n.Test, Condition{}, 0)
	case *ast.WhileStatement:
		m.loop(n, &n.Test, true, ancestors)
	case *ast.DoWhileStatement:
		m.loop(n, &n.Test, false, ancestors)
	case *ast.ForStatement:
		m.loop(n, &n.Test, true, ancestors)
	case *ast.SwitchStatement:
		m.cases(n, ancestors)
	case *ast.UnaryExpression:
		if n.Operator == token.NOT && !m.handled[n] {
			m.condition(&n.Operand, Condition{}, 0)
		}
	case *ast.BinaryExpression:
		if !m.handled[n] {
			m.binary(n, ancestors)
		}
	}
}

// binary makes sites in an expression such as a < b or a || b that is no part of a larger test.
func (m *marker) binary(n *ast.BinaryExpression, ancestors []any) {
	switch {
	case slices.Contains(comparisons, n.Operator):
		m.comparison(n, Condition{Loop: m.openLoop(ancestors)})
	case n.Operator == token.LOGICAL_AND:
		m.condition(&n.Left, Condition{}, 0)
	case n.Operator == token.LOGICAL_OR || n.Operator == token.COALESCE:
		// options.ttl || 5000 supplies a default, whereas a < b || c does not.
		left, isBinary := n.Left.(*ast.BinaryExpression)
		isDefault := !isBinary || left.Operator == n.Operator
		m.condition(&n.Left, Condition{Steered: isDefault && !isEmpty(n.Right), Default: isDefault}, 0)
	}
}

// isEmpty reports whether an expression is a default that stands for nothing.
func isEmpty(e ast.Expression) bool {
	switch n := e.(type) {
	case *ast.NullLiteral:
		return true
	case *ast.StringLiteral:
		return n.Value == ""
	case *ast.ArrayLiteral:
		return len(n.Value) == 0
	case *ast.ObjectLiteral:
		return len(n.Value) == 0
	case *ast.UnaryExpression:
		return n.Operator == token.VOID
	}
	return syntax.LastName(e) == "undefined"
}

// weight measures how much a branch does.
func weight(statement ast.Statement) (total int) {
	syntax.WalkPre(statement, func(node any) bool {
		switch node.(type) {
		case *ast.AwaitExpression:
			total++
		case *ast.TryStatement:
			total += maxGuardWeight
		}
		return true
	})
	return total
}

// branch chooses the usual side of an if statement: the one that does not give up, or else the heavier one.
func (m *marker) branch(n *ast.IfStatement, ancestors []any) Condition {
	c := Condition{Steered: true, InCatch: inCatch(ancestors)}
	if block, ok := n.Consequent.(*ast.BlockStatement); ok {
		end, _ := m.place(block.RightBrace)
		c.BlockEnd = end.Line
	}

	thenGivesUp, elseGivesUp := givesUp(n.Consequent), givesUp(n.Alternate)
	if thenGivesUp == elseGivesUp {
		c.Usual = weight(n.Consequent) >= weight(n.Alternate)
		return c
	}

	exit := ending(n.Consequent)
	if elseGivesUp {
		exit = ending(n.Alternate)
	}
	c.Exits = true
	c.Guard = true
	c.Usual = elseGivesUp
	c.Wary = thenGivesUp
	c.Throws = aborts(exit)
	if !continues(exit) {
		c.Loop = m.openLoop(ancestors)
	}
	return c
}

// inCatch reports whether a node is in a catch block of its own function.
func inCatch(ancestors []any) bool {
	return slices.ContainsFunc(local(ancestors), func(node any) bool {
		_, isCatch := node.(*ast.CatchStatement)
		return isCatch
	})
}

// givesUp reports whether an arm of an if statement, which may be nil, aborts, or leaves after doing little.
func givesUp(arm ast.Statement) bool {
	exit := ending(arm)
	return aborts(exit) || (exit != nil && weight(arm) <= maxGuardWeight)
}

// openLoop identifies the innermost loop if it is a while loop or a for loop without a test. Otherwise it
// returns 0.
func (m *marker) openLoop(ancestors []any) int {
	for _, node := range slices.Backward(local(ancestors)) {
		switch n := node.(type) {
		case *ast.WhileStatement, *ast.DoWhileStatement:
			return m.id(n)
		case *ast.ForStatement:
			if n.Test == nil {
				return m.id(n)
			}
			return 0
		case *ast.ForOfStatement, *ast.ForInStatement:
			return 0
		}
	}
	return 0
}

// loop lets a stand-in run the body of a loop once each time that the loop is reached. usual is false
// for a do-while loop, whose body has already run at the first test.
func (m *marker) loop(loop ast.Statement, test *ast.Expression, usual bool, ancestors []any) {
	at := loop.Idx0()
	if *test != nil {
		at = (*test).Idx0()
	}
	if _, own := m.place(at); !own {
		return
	}
	m.condition(test, Condition{Steered: true, Usual: usual, Wary: usual, Exits: true, Guard: true, Loop: m.id(loop)}, 0)

	// The marker is told that the loop starts again, before the loop's labels if it has any.
	var restart ast.Statement = &ast.ExpressionStatement{Expression: hook("loop", at, numberAt(at, m.id(loop)))}
	statement := loop
	for _, node := range slices.Backward(ancestors) {
		switch n := node.(type) {
		case *ast.LabelledStatement:
			statement = n
			continue
		case *ast.BlockStatement:
			m.edits = append(m.edits, func() { n.List = slices.Insert(n.List, slices.Index(n.List, statement), restart) })
		}
		return
	}
}

// cases makes a condition of each case of a switch statement.
func (m *marker) cases(n *ast.SwitchStatement, ancestors []any) {
	at := n.Discriminant.Idx0()
	if _, own := m.place(at); !own {
		return
	}
	m.wrap(&n.Discriminant, "switching", at)
	c := Condition{Steered: true, Usual: true, InCatch: inCatch(ancestors)}
	for _, clause := range n.Body {
		if clause.Test != nil {
			if label := m.addCondition(clause.Test, c, at); label != "" {
				m.wrap(&clause.Test, "matches", at, stringAt(at, label))
			}
		}
	}
}

// condition makes sites of the operands of a test. c describes the whole test, and fallback is as in
// [marker.addCondition].
func (m *marker) condition(slot *ast.Expression, c Condition, fallback file.Idx) {
	e := *slot
	if e == nil || m.handled[e] {
		return
	}
	m.handled[e] = true
	switch n := e.(type) {
	case *ast.BooleanLiteral, *ast.NumberLiteral, *ast.StringLiteral:
		return
	case *ast.UnaryExpression:
		if n.Operator == token.NOT {
			c.Usual = !c.Usual
			c.Wary = !c.Wary
			m.condition(&n.Operand, c, fallback)
			return
		}
	case *ast.BinaryExpression:
		switch n.Operator {
		case token.LOGICAL_AND, token.LOGICAL_OR, token.COALESCE:
			// In if (a && b) return, neither operand decides alone.
			c.Guard = c.Guard && c.Usual == (n.Operator == token.LOGICAL_AND)
			m.condition(&n.Left, c, fallback)
			m.condition(&n.Right, c, fallback)
			return
		}
		if slices.Contains(comparisons, n.Operator) {
			m.comparison(n, c)
			return
		}
	}
	label := m.addCondition(e, c, fallback)
	if label == "" {
		return
	}
	at := e.Idx0()
	m.edits = append(m.edits, func() {
		args := []ast.Expression{stringAt(at, label), *slot}
		if inspected := inspectedPath(e); inspected != nil {
			args = append(args, inspected)
		}
		*slot = hook("test", at, args...)
	})
}

// inspectedPath returns items for a call such as Array.isArray(items), and nil for other expressions.
func inspectedPath(e ast.Expression) ast.Expression {
	call, ok := e.(*ast.CallExpression)
	if !ok || !slices.Contains(inspectors, syntax.LastName(call.Callee)) {
		return nil
	}
	if len(call.ArgumentList) == 0 || !isPath(call.ArgumentList[0]) {
		return nil
	}
	return call.ArgumentList[0]
}

// addCondition returns the label of a new site, or "" if the expression is not the user's. The site is
// placed at fallback if the expression's own offset is lower.
func (m *marker) addCondition(e ast.Expression, c Condition, fallback file.Idx) string {
	place, own := m.place(max(e.Idx0(), fallback))
	if !own {
		return ""
	}

	c.Place = place
	c.Connection = slices.ContainsFunc(syntax.Mentions(e), connectionState.MatchString)
	label := m.conditions.next(place)
	m.Conditions[label] = &c
	return label
}

// comparison turns a < b into M.compare(label, "<", a, b) === true. The result is again a binary
// expression, so that the node can be changed in place.
func (m *marker) comparison(n *ast.BinaryExpression, c Condition) {
	label := m.addCondition(n, c, 0)
	if label == "" {
		return
	}

	at := n.Idx0()
	m.edits = append(m.edits, func() {
		call := hook("compare", at, stringAt(at, label), stringAt(at, n.Operator.String()), typeOf(n.Left), typeOf(n.Right))
		*n = *strictEqual(call, &ast.BooleanLiteral{Idx: at, Literal: "true", Value: true})
	})
}

func strictEqual(left, right ast.Expression) *ast.BinaryExpression {
	return &ast.BinaryExpression{Operator: token.STRICT_EQUAL, Comparison: true, Left: left, Right: right}
}

// typeOf makes the type of a stand-in a stand-in. It returns other expressions unchanged.
func typeOf(e ast.Expression) ast.Expression {
	n, ok := e.(*ast.UnaryExpression)
	if !ok || n.Operator != token.TYPEOF {
		return e
	}
	call := hook("typeOf", n.Idx, n.Operand)
	if _, variable := n.Operand.(*ast.Identifier); !variable {
		return call
	}

	// Only typeof can read an undeclared variable without an error.
	undeclared := strictEqual(n, stringAt(n.Idx, "undefined"))
	return &ast.ConditionalExpression{Test: undeclared, Consequent: stringAt(n.Idx, "undefined"), Alternate: call}
}
