package coverage

import (
	"slices"

	"github.com/grafana/sobek/ast"

	"lockstep/server/javascript/syntax"
)

// passesOnlyData reports whether a call gives each parameter of one of the user's functions its own piece
// of data. It may leave out those that have a default, but it overrides none.
func (u *callSearch) passesOnlyData(s *call) bool {
	called := u.namesakes[syntax.WrittenName(s.Name)]
	args := s.node.ArgumentList
	if len(called) != 1 || called[0].parameters == nil || len(args) > len(called[0].parameters.List) {
		return false
	}
	for i, parameter := range called[0].parameters.List {
		if isPassed := i < len(args); isPassed == (parameter.Initializer != nil) {
			return false
		}
	}

	var seen []string
	for _, argument := range args {
		path := syntax.Describe(argument)
		if slices.Contains(seen, path) || !u.isData(value{argument, s.scope}, s.in, 0) {
			return false
		}
		seen = append(seen, path)
	}
	return true
}

// maxDataDepth bounds the variables and loops through which data is followed, because they may form a cycle.
const maxDataDepth = 8

// isData reports whether an argument in a function is the item of a loop over an outside list, a parameter to
// which no call in the source gives a value, or a property of either.
func (u *callSearch) isData(argument value, in *function, depth int) bool {
	if member, ok := argument.Expression.(*ast.DotExpression); ok {
		return u.isData(value{member.Left, argument.scope}, in, depth)
	}
	variable, ok := argument.Expression.(*ast.Identifier)
	if !ok {
		return false
	}
	name := variable.Name.String()
	if slices.Contains(assignedNames(in.body), name) {
		return false
	}

	for around := argument.scope; around != nil; around = around.parent {
		if v, declared := around.variables[name]; declared {
			return v.Expression == nil && slices.Contains(around.inputs, name) && !u.isCalled(around, in)
		}

		// A scope has no blocks, so the name may be the item of several loops.
		loops := slices.DeleteFunc(slices.Clone(around.loops), func(l loop) bool { return l.item != name })
		if len(loops) > 0 {
			return !slices.ContainsFunc(loops, func(l loop) bool { return !u.isFromOutside(value{l.list, around}, in, depth+1) })
		}
	}
	return false
}

// isFromOutside reports whether a list in a function is data, a reply such as await redis.smembers('due'), or
// a part of a global such as process.argv.slice(2). The items of any other list may have been computed in
// the source, as in ids.map((id) => id + Math.random()).
func (u *callSearch) isFromOutside(list value, in *function, depth int) bool {
	if depth > maxDataDepth {
		return false
	}

	switch n := syntax.Unwrap(list.Expression).(type) {
	case *ast.DotExpression:
		return u.isFromOutside(value{n.Left, list.scope}, in, depth)
	case *ast.CallExpression:
		if slices.Contains(u.awaited, any(n)) {
			return u.isRequest(u.callAt[n])
		}
		method, isMethod := n.Callee.(*ast.DotExpression)
		takesConstants := !slices.ContainsFunc(n.ArgumentList, func(e ast.Expression) bool { return !isConstant(e) })
		return isMethod && takesConstants && u.isFromOutside(value{method.Left, list.scope}, in, depth)
	case *ast.Identifier:
		name := n.Name.String()
		v, declared := list.scope.lookup(name)
		if v.Expression != nil {
			return !slices.Contains(assignedNames(in.body), name) && u.isFromOutside(v, in, depth+1)
		}
		isGlobal := !declared && !list.scope.isItem(name)
		return isGlobal || u.isData(value{n, list.scope}, in, depth)
	}
	return false
}

// isRequest reports whether an awaited call, which may be nil, gets its result from code outside the user's files.
func (u *callSearch) isRequest(s *call) bool {
	if s == nil || u.isUsersFunction(s) {
		return false
	}
	isOfPromise := s.receiver == "Promise" || s.Name == "then" || s.Name == "catch"
	return !isOfPromise
}

func isConstant(e ast.Expression) bool {
	switch e.(type) {
	case *ast.NumberLiteral, *ast.StringLiteral:
		return true
	}
	return false
}

// isItem reports whether a name is the item of a loop in or around the scope.
func (s *scope) isItem(name string) bool {
	for ; s != nil; s = s.parent {
		if slices.ContainsFunc(s.loops, func(l loop) bool { return l.item == name }) {
			return true
		}
	}
	return false
}

// isCalled reports whether the source calls the function that has a scope, which is in or around inner.
func (u *callSearch) isCalled(of *scope, inner *function) bool {
	for f := inner; f != nil; f = f.parent {
		if f.scope == of {
			return slices.ContainsFunc(u.calls, func(s *call) bool { return syntax.WrittenName(s.Name) == syntax.WrittenName(f.name) })
		}
	}
	return false
}
