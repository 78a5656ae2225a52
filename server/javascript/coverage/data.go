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
		if slices.Contains(seen, path) || !u.isData(argument, s) {
			return false
		}
		seen = append(seen, path)
	}
	return true
}

// isData reports whether an argument of a call is the item of a loop, a parameter to which no call in the
// source gives a value, or a property of either.
func (u *callSearch) isData(argument ast.Expression, s *call) bool {
	if member, ok := argument.(*ast.DotExpression); ok {
		return u.isData(member.Left, s)
	}
	variable, ok := argument.(*ast.Identifier)
	if !ok {
		return false
	}
	name := variable.Name.String()
	if slices.Contains(assignedNames(s.in.body), name) {
		return false
	}

	for around := s.scope; around != nil; around = around.parent {
		v, declared := around.variables[name]
		switch {
		case declared:
			return v.Expression == nil && slices.Contains(around.inputs, name) && !u.isCalled(around, s.in)
		case slices.Contains(around.items, name):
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
