package awaitsites

import (
	"slices"
	"strings"

	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/file"

	"lockstep/server/javascript/syntax"
	"lockstep/sim/filter"
	"lockstep/sim/trace"
)

// A Section says where a trial saw the entry file hold its lock. Each list has the labels of the awaits
// that were under way at one moment, outermost first.
type Section struct {
	Acquisition []string `json:",omitempty"`
	Work        []string `json:",omitempty"` // it ends with the work
	Release     []string `json:",omitempty"`

	ReleaseLine int `json:",omitempty"` // the line that sent the release, or 0 if it is in another file

	Refusal   []string `json:",omitempty"` // the labels of the sites that only a refused client reached
	LockCalls []string `json:",omitempty"` // the labels of the other sites that are a part of the lock
	LockLines []int    `json:",omitempty"` // the lines that sent a command on the lock's key
	Quoted    []string `json:",omitempty"` // the labels for [Work.Texts]
}

// Work lists the calls that the source has in and around a [Section].
type Work struct {
	Calls   []Call            `json:",omitempty"` // those that are [Under] or [Unplaced]
	Outside []Call            `json:",omitempty"`
	Texts   map[string]string `json:",omitempty"` // like [Await.Text], but with the names that the file uses
}

// A Stage says where a call stands in relation to the lock, on every path that reaches it.
type Stage uint8

// The stages.
const (
	Under    Stage = iota
	Before         // the lock has not been requested
	After          // it has been released
	Refused        // it was refused, or the attempt threw
	Unplaced       // the source does not settle whether it is held
)

// A Call is a call that the entry file makes, or may make.
type Call struct {
	Line      int
	Offset    int    // tells apart the calls of one line
	Text      string // such as db.invoices.create()
	Stage     Stage  `json:",omitempty"`
	Unawaited bool   `json:",omitempty"`
	Relocks   bool   `json:",omitempty"` // it acquires the lock again
	OtherKey  bool   `json:",omitempty"` // it runs with or after a lock on another key

	// Repeats is the line of the same call under the lock, if this one is [Refused] and both are awaited
	// or returned. Otherwise it is 0.
	Repeats int `json:",omitempty"`
}

// Source describes the entry file, which has been compiled without its imports.
type Source struct {
	Line      func(file.Idx) int // 0 for a compiler's code
	Text      string
	HasGlobal func(name string) bool // in Node.js
}

// A sourceCall is a call with the nodes around it, outermost first. A tagged template is one too, and so is
// a function that is passed, as pay is in ids.map(pay).
type sourceCall struct {
	*ast.CallExpression
	ancestors []any
}

func (c sourceCall) isIn(node any) bool {
	return node == any(c.CallExpression) || slices.Contains(c.ancestors, node)
}

// A siteNode is the expression of a site, with the nodes around it, outermost first.
type siteNode struct {
	expression ast.Expression
	ancestors  []any
}

func (s siteNode) isIn(node any) bool { return slices.Contains(s.ancestors, node) }

// function returns the innermost function around the site, or nil for top-level code.
func (s siteNode) function() any { return innermostFunction(s.ancestors) }

func innermostFunction(ancestors []any) any { return innermost(ancestors, syntax.IsFunction) }

// innermost returns the last of some ancestors that matches, or nil.
func innermost(ancestors []any, matches func(node any) bool) any {
	for _, node := range slices.Backward(ancestors) {
		if matches(node) {
			return node
		}
	}
	return nil
}

// A workReader lists the calls of a [Section].
type workReader struct {
	Source
	section  Section
	sites    map[string]siteNode
	graph    *syntax.Graph
	builtIns builtIns
	promises promiseFlow
	scopes   scopes
	lock     lockCalls

	calls   []sourceCall
	callAt  map[ast.Expression]sourceCall // the same calls, by the node that each was made from
	isWork  map[*ast.CallExpression]bool
	leaving map[any]bool // the results of [workReader.leavesWork]
}

// ReadWork lists the calls under the lock and around it. A trial takes one branch of each condition, and
// cannot tell whether a missing service returns a promise, so it only shows which calls are the lock's.
// A [walk] then follows every path through the source.
func ReadWork(statements []ast.Statement, source Source, section Section) *Work {
	locate := func(at file.Idx) (string, int) { return trace.ProgramFile, source.Line(at) }
	m := newMarker(locate)
	m.nodes = make(map[string]siteNode)
	syntax.WalkWithAncestors(statements, m.visit)

	r := &workReader{
		Source:   source,
		section:  section,
		sites:    m.nodes,
		graph:    syntax.NewGraph(statements),
		builtIns: findBuiltIns(statements, source.HasGlobal),
		scopes:   findScopes(statements),
		callAt:   make(map[ast.Expression]sourceCall),
		leaving:  make(map[any]bool),
		isWork:   make(map[*ast.CallExpression]bool),
	}
	r.promises = newPromiseFlow(statements, r.graph, slices.Concat(r.acquisitions(), r.releases()))
	syntax.WalkWithAncestors(statements, r.findCalls)
	r.findLockCalls()
	r.findWork()

	work := &Work{Texts: make(map[string]string)}
	for _, call := range r.bestWalk(statements).placed() {
		if call.Stage == Under || call.Stage == Unplaced {
			work.Calls = append(work.Calls, call)
		} else {
			work.Outside = append(work.Outside, call)
		}
	}

	for _, label := range section.Quoted {
		if site, ok := r.sites[label]; ok {
			work.Texts[label] = r.text(site.expression)
		}
	}
	return work
}

// nodes returns the sites with some labels.
func (r *workReader) nodes(labels []string) (nodes []siteNode) {
	for _, label := range labels {
		if site, ok := r.sites[label]; ok {
			nodes = append(nodes, site)
		}
	}
	return nodes
}

// nodesExcept is like [workReader.nodes], without the labels of another list.
func (r *workReader) nodesExcept(labels, others []string) []siteNode {
	return r.nodes(filter.All(labels, func(label string) bool { return !slices.Contains(others, label) }))
}

// releases returns the awaits that released the lock in the trial.
func (r *workReader) releases() []siteNode {
	return r.nodesExcept(r.section.Release, r.section.Acquisition)
}

// acquisitions returns the awaits that ended once the lock was acquired, outermost first.
func (r *workReader) acquisitions() []siteNode {
	return r.nodesExcept(r.section.Acquisition, r.section.Work)
}

// findCalls adds the calls that a node makes.
func (r *workReader) findCalls(node any, ancestors []any) {
	add := func(e ast.Expression, call *ast.CallExpression, ancestors []any) {
		r.callAt[e] = sourceCall{call, slices.Clone(ancestors)}
		if r.Line(call.LeftParenthesis) > 0 {
			r.calls = append(r.calls, r.callAt[e])
		}
	}

	switch n := node.(type) {
	case *ast.TemplateLiteral:
		if n.Tag != nil {
			add(n, &ast.CallExpression{Callee: n.Tag, LeftParenthesis: n.OpenQuote}, ancestors)
		}
	case *ast.CallExpression:
		add(n, n, ancestors)
		for _, argument := range withProperties(n.ArgumentList) {
			if name := unbound(argument); isPath(name) {
				passed := &ast.CallExpression{Callee: name, LeftParenthesis: name.Idx0()}
				r.callAt[name] = sourceCall{passed, append(slices.Clone(ancestors), n)}
			}
		}
	}
}

// findWork tells the user's work from the built-ins, the lock's own calls, and the first links of a chain
// such as db.select().from(orders), which is one call to its author.
func (r *workReader) findWork() {
	calls := filter.All(r.calls, func(call sourceCall) bool { return r.mayBeWork(call) && !r.isOfLock(call) })
	for _, call := range calls {
		r.isWork[call.CallExpression] = true
	}
	for _, call := range calls {
		for _, link := range links(call.Callee) {
			delete(r.isWork, link)
		}
	}
}

// mayBeWork leaves out the built-ins, which include the resolve() of a new Promise.
func (r *workReader) mayBeWork(call sourceCall) bool {
	_, settles := r.scopes.parents[r.scopes.variable(call.Callee).scope].(*ast.NewExpression)
	return !settles && !r.builtIns.has(call) && syntax.LastName(call.Callee) != "bind"
}

// workIn returns the work that a function has in its source.
func (r *workReader) workIn(function any) []sourceCall {
	return filter.All(r.calls, func(call sourceCall) bool { return r.isWork[call.CallExpression] && call.isIn(function) })
}

// unbound returns f for f.bind(this), and otherwise its argument.
func unbound(e ast.Expression) ast.Expression {
	if call, ok := e.(*ast.CallExpression); ok && syntax.LastName(call.Callee) == "bind" && receiver(call.Callee) != nil {
		return receiver(call.Callee)
	}
	return e
}

// withProperties adds the values of the object literals among some arguments.
func withProperties(arguments []ast.Expression) (values []ast.Expression) {
	for _, argument := range arguments {
		values = append(values, argument)
		if object, ok := argument.(*ast.ObjectLiteral); ok {
			for _, property := range object.Value {
				if _, value := syntax.Definition(property); value != nil {
					values = append(values, value)
				}
			}
		}
	}
	return values
}

// definition returns the function that an expression is or names, or nil if the file has not just one.
// A method of another object counts only if the trial went through such a call to the lock.
func (r *workReader) definition(e ast.Expression) any {
	e = syntax.Unwrap(unbound(e))
	if syntax.IsFunction(e) {
		return e
	}

	functions := r.graph.Functions[syntax.LastName(e)]
	object, _ := syntax.Member(e)
	switch {
	case object == nil:
		scope := r.scopes.variable(e).scope
		functions = filter.All(functions, func(f ast.Expression) bool {
			ancestors := r.scopes.ancestors(f)
			return innermostFunction(ancestors) == scope && innermost(local(ancestors), isObject) == nil
		})
		if len(functions) > 1 { // in different blocks
			functions = filter.All(functions, func(f ast.Expression) bool {
				return slices.Contains(r.scopes.ancestors(e), innermost(r.scopes.ancestors(f), isBlock))
			})
		}
	case syntax.Path(object) != "this":
		sites := r.nodes(slices.Concat(r.section.Acquisition, r.section.Release))
		isTried := slices.ContainsFunc(sites, func(s siteNode) bool { return syntax.Describe(s.expression) == syntax.Describe(e)+"()" })
		functions = filter.All(functions, func(f ast.Expression) bool {
			isMethod := innermost(local(r.scopes.ancestors(f)), isObject) != nil
			return isTried && isMethod && hasSite(f, sites) && !slices.Contains(r.scopes.ancestors(e), any(f))
		})
	}
	if len(functions) != 1 {
		return nil
	}
	return functions[0]
}

func isObject(node any) bool {
	switch node.(type) {
	case *ast.ObjectLiteral, *ast.ClassLiteral:
		return true
	}
	return false
}

func isBlock(node any) bool {
	_, ok := node.(*ast.BlockStatement)
	return ok
}

// text describes an expression. It restores the first name, which esbuild numbers if it shadows another.
func (r *workReader) text(e ast.Expression) string {
	text := syntax.Describe(e)
	if first, ok := root(e).(*ast.Identifier); ok {
		name := first.Name.String()
		if rest, found := strings.CutPrefix(text, name); found && !strings.Contains(r.Text, name) {
			return syntax.WrittenName(name) + rest
		}
	}
	return text
}

// receiver returns a for a.b, a[b] and a(), and nil for other expressions.
func receiver(e ast.Expression) ast.Expression {
	switch n := syntax.Bare(e).(type) {
	case *ast.CallExpression:
		return n.Callee
	case *ast.BracketExpression:
		return n.Left
	}
	object, _ := syntax.Member(syntax.Bare(e))
	return object
}

// root returns db for db.orders.find(id).total.
func root(e ast.Expression) ast.Expression {
	for receiver(e) != nil {
		e = receiver(e)
	}
	return syntax.Bare(e)
}

// links returns the calls along a chain such as db.select().from(orders).where.
func links(e ast.Expression) (calls []*ast.CallExpression) {
	for ; e != nil; e = receiver(e) {
		if call, ok := syntax.Bare(e).(*ast.CallExpression); ok {
			calls = append(calls, call)
		}
	}
	return calls
}
