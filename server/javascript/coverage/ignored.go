package coverage

import (
	"slices"

	"github.com/grafana/sobek/ast"

	"lockstep/server/javascript/syntax"
)

// outcomeIsIgnored reports whether the source looks at neither the result nor the error of a call, in the
// call's function or in that function's callers. Code that does may be a fallback which works without the
// lock, as in try { await lockAndPay(id) } catch { await pay(id) }.
func (u *callSearch) outcomeIsIgnored(first *call) bool {
	followed := make(map[string]bool)
	calls := []*call{first}
	for i := 0; i < len(calls); i++ { // the loop extends the list
		if !u.ignored[calls[i]] {
			return false
		}
		name := syntax.WrittenName(calls[i].in.name)
		if name == "" || followed[name] {
			continue
		}
		followed[name] = true

		isFunction := func(e ast.Expression) bool { return syntax.WrittenName(syntax.LastName(e)) == name }
		for _, s := range u.calls {
			isCallback := slices.ContainsFunc(s.node.ArgumentList, isFunction)
			if isCallback && u.isUsersFunction(s) {
				return false
			}
			if isCallback || syntax.WrittenName(s.Name) == name {
				calls = append(calls, s)
			}
		}
	}
	return true
}

// noteIgnored records the calls in a body whose outcome that body drops, or leaves to its caller. It
// enters only the syntax that has no use for an outcome, so it skips try, conditions and promise.catch().
func (u *callSearch) noteIgnored(node any) {
	switch n := node.(type) {
	case []ast.Statement:
		for _, statement := range n {
			u.noteIgnored(statement)
		}
	case *ast.BlockStatement:
		u.noteIgnored(n.List)
	case *ast.IfStatement:
		u.noteIgnored(n.Consequent)
		u.noteIgnored(n.Alternate)
	case *ast.ForOfStatement:
		u.noteIgnored(n.Body)
	case *ast.ForStatement:
		u.noteIgnored(n.Body)
	case *ast.WhileStatement:
		u.noteIgnored(n.Body)
	case *ast.ExpressionStatement:
		u.noteIgnored(n.Expression)
	case *ast.ExpressionBody:
		u.noteIgnored(n.Expression)
	case *ast.ReturnStatement:
		u.noteIgnored(n.Argument)
	case *ast.AwaitExpression:
		u.noteIgnored(n.Argument)
	case *ast.FunctionLiteral, *ast.ArrowFunctionLiteral:
		_, body := syntax.Function(n)
		u.noteIgnored(body)
	case *ast.CallExpression:
		u.noteIgnoredCall(n)
	}
}

// noteIgnoredCall records a call whose outcome is ignored. The same then holds inside a function that is
// called in place, a callback of outside code, and Promise.all().
func (u *callSearch) noteIgnoredCall(n *ast.CallExpression) {
	s := u.callAt[n]
	if s == nil {
		if syntax.IsFunction(n.Callee) {
			u.noteIgnored(n.Callee)
		}
		return
	}
	u.ignored[s] = true

	if u.isUsersFunction(s) { // it may catch the error of a callback
		return
	}
	for _, argument := range n.ArgumentList {
		if syntax.IsFunction(argument) || s.receiver == "Promise" {
			u.noteIgnored(argument)
		}
	}
}

// isUsersFunction reports whether the user's files have a function with a call's name.
func (c *code) isUsersFunction(s *call) bool { return len(c.functions[s.Name]) > 0 }
