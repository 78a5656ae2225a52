package outline

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/grafana/sobek/ast"

	"lockstep/server/internal/program/astwalk"
)

var (
	// writesKey matches the methods of Redis clients and lock libraries that may write a key.
	writesKey = regexp.MustCompile(`(?i)^(p?set(nx|ex)?|getset|getdel|getex|h?setnx|set(if|when)\w+|hset|msetnx|eval(sha)?|(execute|run)(lua)?script|fcall|del(ex)?|unlink|h?(incr|decr)(by)?|p?expire(at)?|multi|pipeline|` +
		`[sz](add|rem)|hdel|b[lr]pop|send_?command|call|` +
		`(try)?acquire\w*|(try|with|un)?lock|using|release|work|enter)(async)?$`)
	shutsDown = regexp.MustCompile(`^(quit|disconnect|close|destroy|exit|flush(all|db|All|Db))$`)
)

// graph records which names each named function mentions. It ignores scopes and receivers,
// so it may find more than a function really uses.
type graph struct {
	mentions map[string][]string
	literals map[string][]ast.Expression
	commands map[string]bool // commands created with defineCommand
}

func newGraph(statements []ast.Statement) *graph {
	g := &graph{
		mentions: make(map[string][]string), literals: make(map[string][]ast.Expression),
		commands: make(map[string]bool),
	}
	add := func(name string, value ast.Expression) {
		if name != "" && !strings.HasPrefix(name, "__") && astwalk.IsFunction(unwrap(value)) {
			g.mentions[name] = append(g.mentions[name], names(value)...)
			if !slices.Contains(g.literals[name], unwrap(value)) {
				g.literals[name] = append(g.literals[name], unwrap(value))
			}
		}
	}
	astwalk.Post(statements, func(node any) {
		switch n := node.(type) {
		case *ast.FunctionLiteral:
			if n.Name != nil {
				add(n.Name.Name.String(), n)
			}
		case *ast.Binding:
			add(path(n.Target), n.Initializer)
		case *ast.AssignExpression:
			add(lastName(n.Left), n.Right)
		case *ast.PropertyKeyed:
			add(keyName(n.Key), n.Value)
		case *ast.FieldDefinition:
			add(keyName(n.Key), n.Initializer)
		case *ast.MethodDefinition:
			if private, ok := n.Key.(*ast.PrivateIdentifier); ok {
				add(private.Name.String(), n.Body)
			} else if name := keyName(n.Key); name != "constructor" {
				add(name, n.Body)
			}
		case *ast.CallExpression:
			if lastName(n.Callee) == "defineCommand" && len(n.ArgumentList) > 0 {
				g.commands[keyName(n.ArgumentList[0])] = true
			}
		}
	})
	return g
}

// closure returns the names that code mentions, directly or through functions.
func (g *graph) closure(pending []string) map[string]bool {
	seen := make(map[string]bool)
	for len(pending) > 0 {
		name := pending[len(pending)-1]
		if pending = pending[:len(pending)-1]; !seen[name] {
			seen[name] = true
			pending = append(pending, g.mentions[name]...)
		}
	}
	return seen
}

func (g *graph) reaches(code any) []string {
	return slices.Sorted(maps.Keys(g.closure(names(code))))
}

func (g *graph) locks(mentioned []string) bool {
	for name := range g.closure(mentioned) {
		if writesKey.MatchString(name) || g.commands[name] {
			return true
		}
	}
	return false
}

// Demonstrations returns the top-level statements that use the lock or end the process, and
// those that depend on them. A driver takes their place.
func Demonstrations(statements []ast.Statement) []ast.Statement {
	return newGraph(statements).demonstrations(statements)
}

func (g *graph) demonstrations(statements []ast.Statement) (found []ast.Statement) {
	dropped := make(map[string]bool)
	for _, statement := range statements {
		demo := false
		switch n := statement.(type) {
		case *ast.FunctionDeclaration, *ast.ClassDeclaration, *ast.ImportDeclaration, *ast.ExportDeclaration:
		case *ast.VariableStatement, *ast.LexicalDeclaration:
			demo = slices.ContainsFunc(bindings(n), func(b *ast.Binding) bool { return g.runsLock(b.Initializer, dropped) })
		case *ast.ExpressionStatement:
			if assignment, ok := n.Expression.(*ast.AssignExpression); ok {
				demo = g.runsLock(assignment.Right, dropped)
			} else {
				demo = !defines(n.Expression) && g.usesLock(n, dropped)
			}
		default:
			demo = g.usesLock(n, dropped) && !slices.Contains(names(n), "exports")
		}
		if demo {
			found = append(found, statement)
			for _, b := range bindings(statement) {
				for _, name := range bound(b.Target) {
					dropped[name] = true
				}
			}
		}
	}
	return found
}

func (g *graph) usesLock(statement ast.Statement, dropped map[string]bool) bool {
	mentioned := names(statement)
	return g.locks(mentioned) || slices.ContainsFunc(mentioned, func(name string) bool { return dropped[name] || shutsDown.MatchString(name) })
}

// runsLock reports whether evaluating an initializer calls a function that uses the lock. A
// call that is not awaited is assumed to be a factory call and ignored, unless it calls a lock
// function directly.
func (g *graph) runsLock(initializer ast.Expression, dropped map[string]bool) (runs bool) {
	astwalk.Pre(initializer, func(node any) bool {
		switch n := node.(type) {
		case *ast.Identifier:
			runs = runs || dropped[n.Name.String()]
		case *ast.AwaitExpression:
			runs = runs || g.locks(names(n))
		case *ast.CallExpression:
			name := lastName(n.Callee)
			runs = runs || name != "call" && writesKey.MatchString(name) || (name == "setInterval" || name == "setTimeout") && g.locks(names(n))
		}
		_, class := node.(*ast.ClassLiteral)
		return !class && !astwalk.IsFunction(node)
	})
	return runs
}

// defines reports whether a call adds definitions: a compiler's helper, a namespace or a script.
func defines(e ast.Expression) bool {
	call, ok := unwrap(e).(*ast.CallExpression)
	if !ok {
		return unwrap(e) != e && path(unwrap(e)) != "" // as in __name(lock, "lock")
	}
	callee := path(call.Callee)
	return strings.HasPrefix(callee, "__") || strings.HasPrefix(callee, "Object.") || slices.Contains([]string{"defineCommand", "inherits", "promisifyAll"}, lastName(call.Callee)) ||
		astwalk.IsFunction(call.Callee) && len(call.ArgumentList) > 0
}
