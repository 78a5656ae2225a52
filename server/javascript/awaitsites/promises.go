package awaitsites

import (
	"slices"

	"github.com/grafana/sobek/ast"

	"lockstep/server/javascript/syntax"
)

// A promiseFlow follows the result of a call to the place at which it is awaited, as in
//
//	const charge = payments.charge(id);
//	await Promise.all([charge, receipt]);
//
// It tells variables apart by their name and their function.
type promiseFlow struct {
	uses      map[string][]siteNode // the identifiers, by name
	functions map[string][]ast.Expression
	lock      []siteNode // the awaits that acquire and release
}

func newPromiseFlow(statements []ast.Statement, graph *syntax.Graph, lock []siteNode) promiseFlow {
	flow := promiseFlow{uses: make(map[string][]siteNode), functions: graph.Functions, lock: lock}
	syntax.WalkWithAncestors(statements, func(node any, ancestors []any) {
		if name, ok := node.(*ast.Identifier); ok {
			flow.uses[name.Name.String()] = append(flow.uses[name.Name.String()], siteNode{name, slices.Clone(ancestors)})
		}
	})
	return flow
}

// isAwaitedDirectly reports whether a call is the operand of an await.
func isAwaitedDirectly(call sourceCall) bool {
	for _, node := range slices.Backward(call.ancestors) {
		if _, isChain := node.(*ast.OptionalChain); !isChain {
			_, awaits := node.(*ast.AwaitExpression)
			return awaits
		}
	}
	return false
}

// isAwaited reports whether holder, a function or nil for the top-level code, awaits or returns a call's promise.
func (f promiseFlow) isAwaited(call sourceCall, holder any) bool {
	search := promiseSearch{f, holder, make(map[string]bool)}
	return search.awaits(call.CallExpression, call.ancestors)
}

// A promiseSearch is one call of [promiseFlow.isAwaited].
type promiseSearch struct {
	promiseFlow
	holder   any
	followed map[string]bool // variables
}

// awaits reports whether the holder waits for a value: a promise, a list of promises, or a function that
// waits for one.
func (s promiseSearch) awaits(value any, ancestors []any) bool {
	if len(ancestors) == 0 {
		return false
	}
	parent, outer := ancestors[len(ancestors)-1], ancestors[:len(ancestors)-1]

	switch n := parent.(type) {
	case *ast.AwaitExpression, *ast.ReturnStatement, *ast.ExpressionBody, *ast.YieldExpression:
		return s.awaitsFunction(outer)
	case *ast.ForOfStatement:
		return n.Await && s.awaitsFunction(outer)
	case *ast.Binding, *ast.AssignExpression:
		return s.awaitsVariables(assignedNames(n), n, outer)
	case *ast.FunctionDeclaration:
		name, _ := syntax.Definition(n.Function)
		return s.awaitsVariables([]string{name}, n, outer)
	case *ast.DotExpression: // as in charge.then(), or in charges.map()
		call, isCalled := outer[len(outer)-1].(*ast.CallExpression)
		if !isCalled || call.Callee != n {
			return false
		}
		chained, _ := syntax.Chained(call)
		keepsPromise := chained != "" || slices.Contains(valueMethods(), syntax.LastName(n))
		return keepsPromise && s.awaits(n, outer)
	case *ast.CallExpression:
		return s.awaitsThrough(n, value, outer)
	case *ast.ConditionalExpression:
		return value != any(n.Test) && s.awaits(n, outer)
	case *ast.ArrayLiteral, *ast.SpreadElement, *ast.BinaryExpression, *ast.SequenceExpression,
		*ast.Optional, *ast.OptionalChain, *ast.NewExpression:
		return s.awaits(n, outer)
	case *ast.PropertyKeyed, *ast.ObjectLiteral: // as in await run({ task: async () => … })
		_, isProperty := value.(*ast.PropertyKeyed)
		return (isProperty || syntax.IsFunction(value)) && s.awaits(n, outer)
	}
	return false
}

// awaitsFunction reports whether the holder is, or waits for, the innermost function among some ancestors.
func (s promiseSearch) awaitsFunction(ancestors []any) bool {
	function := innermostFunction(ancestors)
	return function == s.holder || (function != nil && s.awaits(function, ancestors[:slices.Index(ancestors, function)]))
}

// awaitsThrough is like [promiseSearch.awaits], for the callee or an argument of a call.
func (s promiseSearch) awaitsThrough(call *ast.CallExpression, value any, ancestors []any) bool {
	// In acquire().then(work).finally(release), the lock waits for the work even if nothing awaits the chain.
	chained, _ := syntax.Chained(call)
	if chained != "" && slices.ContainsFunc(s.lock, func(site siteNode) bool { return site.isIn(call) }) {
		return true
	}
	if value == any(call.Callee) {
		return s.awaits(call, ancestors)
	}

	list, method := syntax.Member(call.Callee)
	variable, isVariable := value.(*ast.Identifier)
	switch {
	case dropsPromises(call, ancestors):
		return false
	case method == "push" && syntax.Name(list) != "":
		return s.awaitsVariables([]string{syntax.Name(list)}, call, ancestors)
	case isVariable && syntax.Path(list) != "Promise" && len(s.functions[variable.Name.String()]) == 0:
		return false // await db.save(order) does not wait for const order = db.find(id)
	}
	return s.awaits(call, ancestors)
}

// dropsPromises reports whether nothing can wait for the callback of a call. In await ids.map(pay), the
// operand is a list, and not a promise.
func dropsPromises(call *ast.CallExpression, ancestors []any) bool {
	method := syntax.LastName(call.Callee)
	mapsList := method == "map" && len(call.ArgumentList) == 1
	return method == "forEach" || (mapsList && isAwaitedDirectly(sourceCall{CallExpression: call, ancestors: ancestors}))
}

// awaitsVariables reports whether the holder waits for one of the variables that a node sets.
func (s promiseSearch) awaitsVariables(names []string, node any, ancestors []any) bool {
	function := innermostFunction(ancestors)
	for _, name := range names {
		if s.followed[name] {
			continue
		}
		s.followed[name] = true

		for _, use := range s.uses[name] {
			inScope := function == nil || use.isIn(function)
			if inScope && !use.isIn(node) && s.awaits(use.expression, use.ancestors) {
				return true
			}
		}
	}
	return false
}

func isAssignment(node any) bool {
	switch node.(type) {
	case *ast.Binding, *ast.AssignExpression:
		return true
	}
	return false
}

// assignedNames returns the variables that a declaration or an assignment sets.
func assignedNames(node any) []string {
	switch n := node.(type) {
	case *ast.Binding:
		return syntax.Names(n.Target)
	case *ast.AssignExpression:
		return syntax.Names(n.Left)
	}
	return nil
}
