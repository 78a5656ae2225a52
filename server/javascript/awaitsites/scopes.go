package awaitsites

import (
	"slices"

	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/token"

	"lockstep/server/javascript/syntax"
)

// A variable is a name or a path such as this.lock, with the function that declares it, or nil.
type variable struct {
	scope any
	path  string
}

// scopes finds the variable that a name stands for. It ignores blocks, because esbuild renames a variable
// that shadows another.
type scopes struct {
	parents  map[any]any
	declared map[variable]bool
	writers  map[variable][]any // the other functions that assign to it
}

func findScopes(statements []ast.Statement) scopes {
	s := scopes{parents: make(map[any]any), declared: make(map[variable]bool), writers: make(map[variable][]any)}
	var assigned []ast.Expression
	syntax.WalkWithAncestors(statements, func(node any, ancestors []any) {
		if len(ancestors) > 0 {
			s.parents[node] = ancestors[len(ancestors)-1]
		}

		var names []string
		switch n := node.(type) {
		case *ast.Binding:
			names = assignedNames(n)
		case *ast.FunctionDeclaration:
			name, _ := syntax.Definition(n.Function)
			names = []string{name}
		case *ast.AssignExpression:
			assigned = append(assigned, n.Left)
		case *ast.UnaryExpression:
			if n.Operator == token.INCREMENT || n.Operator == token.DECREMENT {
				assigned = append(assigned, n.Operand)
			}
		}
		for _, name := range names {
			s.declared[variable{innermostFunction(ancestors), name}] = true
		}
	})

	for _, target := range assigned {
		writer := innermostFunction(s.ancestors(target))
		for _, v := range s.targets(target) {
			if v.scope != writer {
				s.writers[v] = append(s.writers[v], writer)
			}
		}
	}
	return s
}

// ancestors returns the nodes around a node, outermost first.
func (s scopes) ancestors(node any) (ancestors []any) {
	for parent := s.parents[node]; parent != nil; parent = s.parents[parent] {
		ancestors = append(ancestors, parent)
	}
	slices.Reverse(ancestors)
	return ancestors
}

// variable returns what an expression reads. Its path is "" if the expression is more than names.
func (s scopes) variable(e ast.Expression) variable {
	return variable{s.scopeOf(syntax.Name(root(e)), e), syntax.Path(e)}
}

// scopeOf returns the function that declares a name which a node uses, or nil.
func (s scopes) scopeOf(name string, node any) any {
	for node != nil && !(syntax.IsFunction(node) && s.declared[variable{node, name}]) {
		node = s.parents[node]
	}
	return node
}

// targets returns the variables that a name, a path or a pattern sets.
func (s scopes) targets(target any) (variables []variable) {
	if e, ok := target.(ast.Expression); ok && isPath(e) {
		return []variable{s.variable(e)}
	}
	for _, name := range syntax.Names(target) {
		variables = append(variables, variable{s.scopeOf(name, target), name})
	}
	return variables
}
