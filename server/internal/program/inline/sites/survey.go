package sites

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/file"

	"lockstep/server/internal/program/astwalk"
	"lockstep/sim/trace"
)

// maxFunctions bounds the result of [Survey].
const maxFunctions = 60

// Function is a function of the entry file that may acquire a lock, or that encloses one that
// may. One without a label is the file's top-level code.
type Function struct {
	Label  string      `json:",omitempty"`
	Line   int         `json:",omitempty"` // the line of its parameters
	Name   string      `json:",omitempty"` // its name, or else the call that it is passed to
	Parent string      `json:",omitempty"` // the label of the function around it
	Params []Parameter `json:",omitempty"`

	// Through lists the labels of the file's other functions, if it can reach a lock only through them.
	Through []string `json:",omitempty"`

	Attempts int `json:",omitempty"` // the calls in its own body that may acquire a lock

	Spawns int `json:",omitempty"` // the line of an async function that it calls in place without await, or 0

	// For a decorator, Injected gives the class that it injects into each property of this.
	Injected map[string]string `json:",omitempty"`

	Locks     bool `json:",omitempty"` // it may acquire a lock
	Likely    bool `json:",omitempty"` // it may do so with a conditional command, not only by writing and deleting
	Direct    bool `json:",omitempty"` // that command is in its own body
	Awaits    bool `json:",omitempty"` // it has an await of its own
	Exposed   bool `json:",omitempty"` // a driver can get it by its label, once it has been created
	Passed    bool `json:",omitempty"` // it is an argument of a call
	Decorator bool `json:",omitempty"` // it has the shape of a method decorator
}

// Parameter is a parameter of a [Function].
type Parameter struct {
	Name     string   `json:",omitempty"` // "" if it is destructured
	Optional bool     `json:",omitempty"`
	Defaults []string `json:",omitempty"` // the properties for which its pattern has a default

	OnlyDefaults bool `json:",omitempty"` // its pattern has no other properties
}

var (
	// acquires matches the commands and options that set a key conditionally, and the methods of
	// lock libraries.
	acquires = regexp.MustCompile(`^(?i:nx|[hm]?setnx(async)?|getset|eval(sha)?(async)?|fcall|(try|with)?(acquire|lock)|using|runExclusive)$`)
	asks     = regexp.MustCompile(`^(?i:nx|setnx|(try|with)?(acquire|lock|acquirelock)|using)$`)
	writes   = regexp.MustCompile(`^(?i:p?set(ex)?|incr|sadd|zadd|hset)(Async)?$`)
	deletes  = regexp.MustCompile(`^(?i:del|unlink|srem|zrem|hdel)(Async)?$`)
)

// Survey lists the functions that are worth a trial. It follows calls into imported files by
// name, so it may list a function that never touches a lock.
func Survey(statements []ast.Statement, locate Locator) (found []Function) {
	g := newCallGraph(statements, locate)
	closures := findClosures(statements, locate)
	listed := make(map[*closure]bool)
	for _, c := range closures {
		for outer, locks := c, g.signsOf(c).mayLock(); locks && outer != nil; outer = outer.parent {
			listed[outer] = true
		}
	}
	for _, c := range closures {
		if !listed[c] || len(found) == maxFunctions {
			continue
		}
		callee, _ := c.receiver()
		f := Function{
			Label: c.label, Line: c.line, Name: c.name(), Locks: g.signsOf(c).mayLock(), Likely: g.signsOf(c).acquires,
			Exposed: (c.slot() != nil || c.block() != nil) && !IsPrivateMethod(c.name()), Passed: callee != nil, Decorator: isDecorator(c.literal),
		}
		_, code := astwalk.Function(c.literal)
		own, _ := g.read(code)
		f.Through, f.Direct = g.through(c, closures), own.acquires
		if task := spawnedBy(c, closures); task != nil {
			f.Spawns = task.line
		}
		if f.Decorator {
			f.Injected = c.injected()
		}
		if c.parent != nil {
			f.Parent = c.parent.label
		}
		params, body := astwalk.Function(c.literal)
		f.Awaits = slices.ContainsFunc(children(body), func(node any) bool {
			_, awaits := node.(*ast.AwaitExpression)
			return awaits
		})
		for _, node := range children(body) {
			if call, ok := node.(*ast.CallExpression); ok && (asks.MatchString(lastName(call.Callee)) || lastName(call.Callee) == "set" && slices.ContainsFunc(mentions(call), asks.MatchString)) {
				f.Attempts++
			}
		}
		for _, b := range params.List {
			p := Parameter{Name: lastName(b.Target), Optional: b.Initializer != nil}
			if pattern, ok := b.Target.(*ast.ObjectPattern); ok {
				p.Defaults = defaults(pattern)
				p.OnlyDefaults = len(p.Defaults) == len(pattern.Properties)
			}
			f.Params = append(f.Params, p)
		}
		found = append(found, f)
	}
	if script := g.reach(scriptAwaits(statements, locate)); script.mayLock() {
		found = append(found, Function{Locks: true, Likely: script.acquires})
	}
	return found
}

// IsPrivateMethod recognizes the variable to which esbuild moves a #method of a decorated class. Only
// the other methods of that class can call it.
func IsPrivateMethod(name string) bool {
	return strings.HasSuffix(strings.TrimRight(name, "0123456789"), "_fn")
}

// spawnedBy returns a function inside c that is started as in const task = (async () => {})(), or nil.
func spawnedBy(c *closure, closures []*closure) *closure {
	for _, inner := range closures {
		if callee, _ := inner.receiver(); callee != inner.literal || !slices.Contains(inner.ancestors, any(c.literal)) || !contains[*ast.AwaitExpression](inner.literal) {
			continue
		}
	chain:
		for _, node := range slices.Backward(inner.ancestors) {
			switch node.(type) {
			case *ast.CallExpression, *ast.DotExpression: // such as catch() and finally()
			case *ast.Binding, *ast.ExpressionStatement:
				return inner
			default:
				break chain
			}
		}
	}
	return nil
}

// scriptAwaits returns the entry file's top-level awaits and promise chains.
func scriptAwaits(statements []ast.Statement, locate Locator) (found []ast.Expression) {
	astwalk.Pre(statements, func(node any) bool {
		e, _ := node.(ast.Expression)
		_, awaits := node.(*ast.AwaitExpression)
		if _, promise := chained(e); awaits || promise != nil {
			if name, line := locate(e.Idx0()); name == trace.ProgramFile && line > 0 {
				found = append(found, e)
			}
		}
		return !astwalk.IsFunction(node)
	})
	return found
}

// name returns the name under which the code knows a function.
func (c *closure) name() string {
	if callee, args := c.receiver(); callee != nil {
		if astwalk.IsFunction(callee) {
			return "(...)()"
		}
		if route, ok := args[0].(*ast.StringLiteral); ok && len(route.Value.String()) <= 60 {
			return describe(callee) + "('" + route.Value.String() + "')"
		}
		return describe(callee) + "()"
	}
	switch n := c.holder().(type) {
	case *ast.Binding:
		return lastName(n.Target)
	case *ast.AssignExpression:
		return lastName(n.Left)
	case *ast.PropertyKeyed:
		return lastName(n.Key)
	case *ast.MethodDefinition:
		return lastName(n.Key)
	case *ast.FieldDefinition:
		return lastName(n.Key)
	}
	if literal, ok := c.literal.(*ast.FunctionLiteral); ok && literal.Name != nil {
		return literal.Name.Name.String()
	}
	return ""
}

// isDecorator recognizes a function that replaces the value of a property descriptor, and one
// that takes a method and a context and returns a function that calls the method.
func isDecorator(literal ast.Expression) (is bool) {
	params, body := astwalk.Function(literal)
	if len(params.List) != 2 && len(params.List) != 3 || !slices.ContainsFunc(children(body), astwalk.IsFunction) {
		return false
	}
	astwalk.Pre(body, func(node any) bool {
		if dot, ok := node.(*ast.DotExpression); ok && len(params.List) == 3 {
			is = is || describe(dot) == lastName(params.List[2].Target)+".value"
		} else if ok {
			method := lastName(params.List[0].Target)
			is = is || describe(dot) == method+".apply" || describe(dot) == method+".call"
		}
		return true
	})
	return is
}

// injected recognizes Inject(Class)(target, 'property') in a decorator, also if its factory has
// stored Inject(Class) in a variable.
func (c *closure) injected() map[string]string {
	classes, variables := make(map[string]string), make(map[string]string)
	classOf := func(e ast.Expression) string {
		if call, ok := e.(*ast.CallExpression); ok && lastName(call.Callee) == "Inject" && len(call.ArgumentList) == 1 && isPath(call.ArgumentList[0]) {
			return describe(call.ArgumentList[0])
		}
		return variables[lastName(e)]
	}
	astwalk.Pre(cmp.Or(c.parent, c).literal, func(node any) bool {
		if b, ok := node.(*ast.Binding); ok {
			variables[lastName(b.Target)] = classOf(b.Initializer)
		} else if call, ok := node.(*ast.CallExpression); ok && len(call.ArgumentList) == 2 && classOf(call.Callee) != "" {
			if property, ok := call.ArgumentList[1].(*ast.StringLiteral); ok {
				classes[property.Value.String()] = classOf(call.Callee)
			}
		}
		return true
	})
	return classes
}

// children returns the nodes of some code, without looking into functions.
func children(code any) (nodes []any) {
	astwalk.Pre(code, func(node any) bool {
		nodes = append(nodes, node)
		return !astwalk.IsFunction(node)
	})
	return nodes
}

// callGraph knows what each name of the user's files is defined as. It ignores scopes.
type callGraph struct {
	functions  map[string][]any
	values     map[string][]any // other definitions, which count only if the name is called
	decorators map[string][]any // by the name of the method
	commands   map[string]bool  // names given to defineCommand
	uses       map[any][]any    // a cache of what each definition refers to
	signs      map[any]signs
}

// signs says which kinds of Redis command some code mentions.
type signs struct{ acquires, writes, deletes bool }

func newCallGraph(statements []ast.Statement, locate Locator) *callGraph {
	g := &callGraph{
		functions: make(map[string][]any), values: make(map[string][]any), decorators: make(map[string][]any),
		commands: make(map[string]bool), uses: make(map[any][]any), signs: make(map[any]signs),
	}
	define := func(name string, value ast.Expression, at file.Idx) {
		if call, ok := value.(*ast.CallExpression); ok && lastName(call.Callee) == "__name" && len(call.ArgumentList) > 0 {
			value = call.ArgumentList[0]
		}
		switch {
		case name == "" || value == nil || name == "constructor" || strings.HasPrefix(name, "__"):
		case !astwalk.IsFunction(value):
			g.values[name] = append(g.values[name], value)
		default:
			if _, line := locate(at); line > 0 {
				g.functions[name] = append(g.functions[name], value)
			}
		}
	}
	astwalk.Pre(statements, func(node any) bool {
		switch n := node.(type) {
		case *ast.FunctionLiteral:
			if n.Name != nil {
				define(n.Name.Name.String(), n, n.Name.Idx)
			}
		case *ast.Binding:
			define(lastName(n.Target), n.Initializer, n.Target.Idx0())
		case *ast.AssignExpression:
			define(lastName(n.Left), n.Right, n.Left.Idx0())
		case *ast.PropertyKeyed:
			define(lastName(n.Key), n.Value, n.Key.Idx0())
		case *ast.FieldDefinition:
			define(lastName(n.Key), n.Initializer, n.Key.Idx0())
		case *ast.MethodDefinition:
			define(lastName(n.Key), n.Body, n.Body.ParameterList.Opening)
		case *ast.CallExpression:
			g.readCall(n)
		}
		return true
	})
	return g
}

// readCall notes custom commands, and the decorators that esbuild has turned into calls.
func (g *callGraph) readCall(call *ast.CallExpression) {
	switch args, callee := call.ArgumentList, lastName(call.Callee); {
	case callee == "defineCommand" && len(args) > 0:
		g.commands[lastName(args[0])] = true
	case callee == "__decorateClass" && len(args) > 2:
		g.decorators[lastName(args[2])] = append(g.decorators[lastName(args[2])], args[0])
	case callee == "__decorateElement" && len(args) > 3:
		g.decorators[lastName(args[2])] = append(g.decorators[lastName(args[2])], g.values[lastName(args[3])]...)
	}
}

func (s signs) mayLock() bool { return s.acquires || s.writes && s.deletes }

// signsOf returns the commands that a function or its decorators may send.
func (g *callGraph) signsOf(c *closure) signs {
	_, body := astwalk.Function(c.literal)
	if _, method := c.holder().(*ast.MethodDefinition); method {
		return g.reach(append([]any{body}, g.decorators[c.name()]...))
	}
	return g.reach(body)
}

// through returns the labels of the file's functions that c uses and that may lock, or nil if c
// may lock without them.
func (g *callGraph) through(c *closure, closures []*closure) (labels []string) {
	_, body := astwalk.Function(c.literal)
	rest, uses := g.read(append([]any{body}, g.decorators[c.name()]...))
	seen := map[any]bool{c.literal: true}
	for _, definition := range uses {
		if seen[definition] {
			continue
		}
		seen[definition] = true
		s := g.reach(definition)
		i := slices.IndexFunc(closures, func(other *closure) bool { return any(other.literal) == definition })
		switch {
		case i < 0 || !s.mayLock():
			rest = signs{rest.acquires || s.acquires, rest.writes || s.writes, rest.deletes || s.deletes}
		case !slices.Contains(closures[i].ancestors, any(c.literal)):
			labels = append(labels, closures[i].label)
		}
	}
	if rest.acquires {
		return nil
	}
	return labels
}

// reach returns the commands that some code mentions, directly or not.
func (g *callGraph) reach(code any) signs {
	all, pending := g.read(code)
	for seen := make(map[any]bool); len(pending) > 0; {
		definition := pending[len(pending)-1]
		if pending = pending[:len(pending)-1]; seen[definition] {
			continue
		}
		seen[definition] = true
		if _, known := g.signs[definition]; !known {
			g.signs[definition], g.uses[definition] = g.read(definition)
		}
		s := g.signs[definition]
		all = signs{all.acquires || s.acquires, all.writes || s.writes, all.deletes || s.deletes}
		pending = append(pending, g.uses[definition]...)
	}
	return all
}

// read returns the commands that some code mentions itself, and the definitions that it uses.
func (g *callGraph) read(code any) (s signs, uses []any) {
	for _, name := range mentions(code) {
		s.acquires = s.acquires || acquires.MatchString(name) || g.commands[name]
		s.writes, s.deletes = s.writes || writes.MatchString(name), s.deletes || deletes.MatchString(name)
		uses = append(uses, g.functions[name]...)
	}
	astwalk.Pre(code, func(node any) bool {
		if call, ok := node.(*ast.CallExpression); ok {
			uses = append(uses, g.values[lastName(call.Callee)]...)
		}
		return true
	})
	return s, uses
}
