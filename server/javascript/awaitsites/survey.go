package awaitsites

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/grafana/sobek/ast"

	"lockstep/server/javascript/syntax"
	"lockstep/server/javascript/vocabulary"
	"lockstep/sim/filter"
	"lockstep/sim/trace"
)

// maxFunctions bounds the result of [Survey].
const maxFunctions = 60

// maxRouteBytes is the length of the longest first argument that becomes a part of [Function.Name].
const maxRouteBytes = 60

// Function is a function of the entry file that may acquire a lock, or that encloses one that
// may. One without a label is the file's top-level code.
type Function struct {
	Label  string      `json:",omitempty"`
	Line   int         `json:",omitempty"` // the line of its parameters
	End    int         `json:",omitempty"` // the line of its last call
	Name   string      `json:",omitempty"` // its name, or else the call that it is passed to
	Parent string      `json:",omitempty"` // the label of the function around it
	Params []Parameter `json:",omitempty"`

	// Through lists the labels of the file's other functions, if it can reach a lock only through them.
	Through []string `json:",omitempty"`

	Attempts int `json:",omitempty"` // the calls in its own body that may acquire a lock
	Looped   int `json:",omitempty"` // the line of such a call in a loop over a collection, or 0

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

// asks matches the calls that ask for a lock, and the option that makes SET one of them.
var asks = regexp.MustCompile(`^(?i:nx|setnx|(try|with)?(acquire|lock)|using|runExclusive)$`)

// Survey lists the functions that are worth a trial. It follows calls into imported files by
// name, so it may list a function that never touches a lock.
func Survey(statements []ast.Statement, locate syntax.Locator) (found []Function) {
	g := callGraph{syntax.NewProjectGraph(statements, locate)}
	closures := findClosures(statements, locate)

	listed := make(map[*closure]bool)
	for _, c := range closures {
		c.signs = g.reach(g.codeOf(c))
		if !c.signs.mayLock() {
			continue
		}
		for outer := c; outer != nil; outer = outer.parent {
			listed[outer] = true
		}
	}

	for _, c := range closures {
		if listed[c] && len(found) < maxFunctions {
			f := g.describe(c, closures)
			f.End = lastLine(c.literal, locate)
			f.Looped = loopedAttempt(c.literal, locate)
			found = append(found, f)
		}
	}
	if script := g.reach(scriptAwaits(statements, locate)); script.mayLock() {
		found = append(found, Function{Locks: true, Likely: script.acquires, Looped: loopedAttempt(statements, locate)})
	}
	return found
}

// lastLine returns the last line of the entry file on which some code makes a call, or 0.
func lastLine(code any, locate syntax.Locator) (last int) {
	syntax.WalkPost(code, func(node any) {
		if call, ok := node.(*ast.CallExpression); ok {
			_, line := locate(call.LeftParenthesis)
			last = max(last, line)
		}
	})
	return last
}

// loopedAttempt returns the first line of the entry file on which some code may acquire a lock for each
// item of a collection, or 0.
func loopedAttempt(code any, locate syntax.Locator) (first int) {
	syntax.WalkWithAncestors(code, func(node any, ancestors []any) {
		call, ok := node.(*ast.CallExpression)
		if first > 0 || !ok || !isAttempt(call) || !slices.ContainsFunc(ancestors, iterates) {
			return
		}
		if name, line := locate(call.LeftParenthesis); name == trace.ProgramFile {
			first = line
		}
	})
	return first
}

// iterates reports whether a node runs its body or its callback for each item of a collection.
func iterates(node any) bool {
	switch n := node.(type) {
	case *ast.ForOfStatement, *ast.ForInStatement:
		return true
	case *ast.ForStatement:
		return slices.Contains(syntax.Names(n.Test), "length")
	case *ast.CallExpression:
		return syntax.LastName(n.Callee) == "forEach" || syntax.LastName(n.Callee) == "map"
	}
	return false
}

// describe summarizes one of the closures. The signs of all of them must have been set.
func (g callGraph) describe(c *closure, closures []*closure) Function {
	params, body := syntax.Function(c.literal)
	callee, _ := c.receiver()
	f := Function{
		Label:     c.label,
		Line:      c.line,
		Name:      c.name(),
		Through:   g.through(c, closures),
		Locks:     c.signs.mayLock(),
		Likely:    c.signs.acquires,
		Direct:    g.signsIn(syntax.Mentions(body)).acquires,
		Exposed:   (c.slot() != nil || c.block() != nil) && !IsPrivateMethod(c.name()),
		Passed:    callee != nil,
		Decorator: isDecorator(c.literal),
	}
	if c.parent != nil {
		f.Parent = c.parent.label
	}
	if task := spawnedBy(c, closures); task != nil {
		f.Spawns = task.line
	}
	if f.Decorator {
		f.Injected = c.injected()
	}

	for _, b := range params.List {
		f.Params = append(f.Params, newParameter(b))
	}
	for _, node := range syntax.Children(body) {
		switch n := node.(type) {
		case *ast.AwaitExpression:
			f.Awaits = true
		case *ast.CallExpression:
			if isAttempt(n) {
				f.Attempts++
			}
		}
	}
	return f
}

func newParameter(b *ast.Binding) Parameter {
	p := Parameter{Name: syntax.LastName(b.Target), Optional: b.Initializer != nil}
	if pattern, ok := b.Target.(*ast.ObjectPattern); ok {
		p.Defaults = defaults(pattern)
		p.OnlyDefaults = len(p.Defaults) == len(pattern.Properties)
	}
	return p
}

// isAttempt reports whether a call may acquire a lock.
func isAttempt(call *ast.CallExpression) bool {
	name := syntax.LastName(call.Callee)
	setsNX := name == "set" && slices.ContainsFunc(syntax.Mentions(call), vocabulary.IsNX)
	return setsNX || asks.MatchString(name) || vocabulary.Acquire.Matches(name)
}

// IsPrivateMethod recognizes the variable to which esbuild moves a #method of a decorated class. Only
// the other methods of that class can call it.
func IsPrivateMethod(name string) bool {
	return strings.HasSuffix(syntax.WrittenName(name), "_fn")
}

// spawnedBy returns a function inside c that is started as in const task = (async () => {})(), or nil.
func spawnedBy(c *closure, closures []*closure) *closure {
	for _, inner := range closures {
		callee, _ := inner.receiver()
		calledInPlace := callee == inner.literal && c.encloses(inner)
		if calledInPlace && syntax.Contains[*ast.AwaitExpression](inner.literal) && inner.isLeftRunning() {
			return inner
		}
	}
	return nil
}

// isLeftRunning reports whether the result of a function that is called in place is stored or dropped,
// as opposed to awaited or returned.
func (c *closure) isLeftRunning() bool {
	for _, node := range slices.Backward(c.ancestors) {
		switch node.(type) {
		case *ast.CallExpression, *ast.DotExpression: // such as catch() and finally()
			continue
		case *ast.Binding, *ast.ExpressionStatement:
			return true
		}
		return false
	}
	return false
}

// scriptAwaits returns the entry file's top-level awaits and promise chains.
func scriptAwaits(statements []ast.Statement, locate syntax.Locator) (found []ast.Expression) {
	syntax.WalkPre(statements, func(node any) bool {
		e, _ := node.(ast.Expression)
		_, awaits := node.(*ast.AwaitExpression)
		if _, promise := syntax.Chained(e); awaits || promise != nil {
			if name, line := locate(e.Idx0()); name == trace.ProgramFile && line > 0 {
				found = append(found, e)
			}
		}
		return !syntax.IsFunction(node)
	})
	return found
}

// name returns the name under which the code knows a function, such as charge or app.post('/pay').
func (c *closure) name() string {
	if callee, args := c.receiver(); callee != nil {
		if syntax.IsFunction(callee) {
			return "(...)()"
		}
		if route, ok := args[0].(*ast.StringLiteral); ok && len(route.Value.String()) <= maxRouteBytes {
			return syntax.Describe(callee) + "('" + route.Value.String() + "')"
		}
		return syntax.Describe(callee) + "()"
	}
	given, _ := syntax.Definition(c.holder())
	own, _ := syntax.Definition(c.literal)
	return cmp.Or(given, own)
}

// isDecorator recognizes a function that replaces the value of a property descriptor, and one
// that takes a method and a context and returns a function that calls the method.
func isDecorator(literal ast.Expression) bool {
	params, body := syntax.Function(literal)
	var uses []string // a decorator mentions one of these
	switch len(params.List) {
	case 3: // (target, key, descriptor)
		uses = []string{syntax.LastName(params.List[2].Target) + ".value"}
	case 2: // (method, context)
		method := syntax.LastName(params.List[0].Target)
		uses = []string{method + ".apply", method + ".call"}
	default:
		return false
	}
	if !slices.ContainsFunc(syntax.Children(body), syntax.IsFunction) {
		return false
	}

	found := false
	syntax.WalkPre(body, func(node any) bool {
		if dot, ok := node.(*ast.DotExpression); ok && slices.Contains(uses, syntax.Describe(dot)) {
			found = true
		}
		return true
	})
	return found
}

// injected recognizes Inject(Class)(target, 'property') in a decorator, also if its factory has
// stored Inject(Class) in a variable. It returns the class of each property.
func (c *closure) injected() map[string]string {
	variables := make(map[string]string) // the class that each variable injects
	classOf := func(e ast.Expression) string {
		call, ok := e.(*ast.CallExpression)
		isInject := ok && syntax.LastName(call.Callee) == "Inject" && len(call.ArgumentList) == 1
		if isInject && isPath(call.ArgumentList[0]) {
			return syntax.Describe(call.ArgumentList[0])
		}
		return variables[syntax.LastName(e)]
	}

	classes := make(map[string]string)
	syntax.WalkPre(cmp.Or(c.parent, c).literal, func(node any) bool {
		switch n := node.(type) {
		case *ast.Binding:
			variables[syntax.LastName(n.Target)] = classOf(n.Initializer)
		case *ast.CallExpression:
			if len(n.ArgumentList) == 2 && classOf(n.Callee) != "" {
				if property, ok := n.ArgumentList[1].(*ast.StringLiteral); ok {
					classes[property.Value.String()] = classOf(n.Callee)
				}
			}
		}
		return true
	})
	return classes
}

// callGraph finds the signs of a lock in the user's functions.
type callGraph struct{ *syntax.Graph }

// signs says which kinds of Redis command some code mentions.
type signs struct{ acquires, writes, deletes bool }

func (s signs) mayLock() bool { return s.acquires || (s.writes && s.deletes) }

func (g callGraph) signsIn(names []string) (s signs) {
	for _, name := range names {
		switch command := vocabulary.Command(name); {
		case command.Has(vocabulary.Exclusive|vocabulary.Script) || g.Commands[name] || asks.MatchString(name):
			s.acquires = true
		case command.Writes():
			s.writes = s.writes || command.Has(vocabulary.Acquires|vocabulary.Overwrites)
			s.deletes = s.deletes || command&vocabulary.Effects == vocabulary.Releases
		}
	}
	return s
}

// reach returns the signs in some code and in all that it uses.
func (g callGraph) reach(code any) signs { return g.signsIn(g.Reaches(code)) }

// codeOf returns the body of a function, with its decorators.
func (g callGraph) codeOf(c *closure) any {
	_, body := syntax.Function(c.literal)
	if _, method := c.holder().(*ast.MethodDefinition); method {
		return []any{body, g.Decorators[c.name()]}
	}
	return body
}

// through returns the labels of the file's functions that c uses and that may lock, or nil if c
// may lock without them.
func (g callGraph) through(c *closure, closures []*closure) (labels []string) {
	uses := g.Uses(g.codeOf(c))
	var others []ast.Expression
	for _, definition := range uses.Definitions {
		if definition == c.literal {
			continue
		}
		used := filter.First(closures, func(other *closure) bool { return other.literal == definition })
		if used == nil || !used.signs.mayLock() {
			others = append(others, definition)
		} else if !c.encloses(used) {
			labels = append(labels, used.label)
		}
	}

	if g.signsIn(uses.Names).acquires || g.reach(others).acquires {
		return nil
	}
	return labels
}
