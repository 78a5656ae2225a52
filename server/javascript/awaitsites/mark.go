package awaitsites

import (
	"regexp"
	"slices"
	"strings"

	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/file"

	"lockstep/server/javascript/syntax"
	"lockstep/server/javascript/vocabulary"
	"lockstep/sim/trace"
)

// maxTwins bounds the size of a [Record].
const maxTwins = 8

// notPlain matches the calls that are esbuild's, load a module, log, or have no name.
var notPlain = regexp.MustCompile(`^(__|require\(|super|\(|console\.)`)

// A marker finds the sites of a tree. It changes the tree only after it has read all of it.
type marker struct {
	Table
	locate                    syntax.Locator
	awaits, calls, conditions labeler

	edits   []func()                // applied in reverse, so that inner nodes change before outer ones
	handled map[ast.Expression]bool // the parts of conditions that already have sites
	twins   map[twinKey][]string    // the labels of the awaits that have the same expression
	ids     map[any]int             // see [marker.id]
	nodes   map[string]siteNode     // by label; nil except in [ReadWork]

	hasCopies bool // see [marker.markCopies]
}

func newMarker(locate syntax.Locator) *marker {
	return &marker{
		Table:      Table{Awaits: make(map[string]*Await), Conditions: make(map[string]*Condition)},
		locate:     locate,
		awaits:     labeler{},
		calls:      labeler{},
		conditions: labeler{},
		handled:    make(map[ast.Expression]bool),
		twins:      make(map[twinKey][]string),
		ids:        make(map[any]int),
	}
}

// add records a site, whose expression has these ancestors.
func (m *marker) add(label string, site *Await, e ast.Expression, ancestors []any) {
	m.Awaits[label] = site
	if m.nodes != nil {
		m.nodes[label] = siteNode{e, slices.Clone(ancestors)}
	}
}

type twinKey struct {
	function    any
	fingerprint string
}

// Mark makes the user's code call [Marker] at every site. With M for the marker, await db.save() on
// line 12 becomes
//
//	await (M.begin("12") ? M.replace("12") : M.awaited("12", db.save()))
//
// so that a driver can watch the call or replace it.
//
// statements are the top-level statements that will run, and written are all that the file has. Functions
// in the others are kept, so that a driver can call them.
func Mark(statements *[]ast.Statement, written []ast.Statement, locate syntax.Locator) *Table {
	m := newMarker(locate)
	for _, c := range findClosures(written, locate) {
		m.edits = append(m.edits, c.exposure(statements))
	}
	syntax.WalkWithAncestors(written, m.visit)

	for _, edit := range slices.Backward(m.edits) {
		edit()
	}
	m.markCopies(written)
	m.linkTwins()
	return &m.Table
}

// linkTwins fills in [Await.Twins].
func (m *marker) linkTwins() {
	for _, labels := range m.twins {
		labels = labels[:min(len(labels), maxTwins)]
		for _, label := range labels {
			site := m.Awaits[label]
			for _, other := range labels {
				if other != label {
					site.Twins = append(site.Twins, Twin{other, m.Awaits[other].InCatch})
				}
			}
		}
	}
}

// place locates an offset, and reports whether it is in the user's own code.
func (m *marker) place(at file.Idx) (Place, bool) {
	name, line := m.locate(at)
	return Place{name, line}, line > 0
}

// id numbers a node, such as a function or a loop, from 1.
func (m *marker) id(node any) int {
	if m.ids[node] == 0 {
		m.ids[node] = len(m.ids) + 1
	}
	return m.ids[node]
}

// wrap passes an expression through a method of [Marker], after the given arguments.
func (m *marker) wrap(slot *ast.Expression, method string, at file.Idx, args ...ast.Expression) {
	m.edits = append(m.edits, func() { *slot = hook(method, at, append(args, *slot)...) })
}

func (m *marker) visit(node any, ancestors []any) {
	switch n := node.(type) {
	case *ast.AwaitExpression:
		m.pausable(n, ancestors)
	case *ast.ReturnStatement:
		m.returned(&n.Argument, ancestors)
	case *ast.ExpressionBody:
		m.returned(&n.Expression, ancestors)
	case *ast.ExpressionStatement:
		if passesRequestOn(n.Expression, ancestors) {
			m.returned(&n.Expression, append(slices.Clip(ancestors), n))
		} else if site := m.plain(&n.Expression, ancestors); site != nil {
			site.Discarded = true
			site.Spawns = spawnsEach(n.Expression)
		}
	case *ast.CallExpression:
		if promise := chainStart(n); promise != nil {
			m.await(promise, (*promise).Idx0(), append(slices.Clip(ancestors), n), false)
		}
		m.command(n)
	case *ast.Binding:
		m.destructuring(n)
		m.lookup(n)
		m.plain(&n.Initializer, ancestors)
	case *ast.AssignExpression:
		m.plain(&n.Right, ancestors)
	case *ast.ObjectLiteral:
		m.hasCopies = m.hasCopies || m.spreads(n)
	case *ast.LexicalDeclaration:
		m.restCopies(n)
	}
	m.visitCondition(node, ancestors)
}

// passesRequestOn recognizes a call such as a middleware's next().
func passesRequestOn(e ast.Expression, ancestors []any) bool {
	call, ok := e.(*ast.CallExpression)
	return ok && len(call.ArgumentList) == 0 && callsParameter(call, ancestors)
}

// callsParameter reports whether e calls a parameter of a function around it.
func callsParameter(e ast.Expression, ancestors []any) bool {
	call, ok := e.(*ast.CallExpression)
	if !ok {
		return false
	}
	callee, ok := call.Callee.(*ast.Identifier)
	return ok && isParameter(callee.Name.String(), ancestors)
}

// isParameter reports whether a function among some ancestors has a parameter with a name.
func isParameter(name string, ancestors []any) bool {
	hasName := func(b *ast.Binding) bool { return name != "" && syntax.LastName(b.Target) == name }
	return slices.ContainsFunc(ancestors, func(node any) bool {
		params, _ := syntax.Function(node)
		return params != nil && slices.ContainsFunc(params.List, hasName)
	})
}

// chainStart returns the slot of p in a call such as p.then(f), or nil if there is none that can be wrapped.
func chainStart(e ast.Expression) *ast.Expression {
	_, promise := syntax.Chained(e)
	if promise == nil || isOptional(*promise) {
		return nil
	}
	return promise
}

// contenders returns the variables in a call of Promise.race.
func contenders(e ast.Expression) []ast.Expression {
	if call, ok := e.(*ast.CallExpression); ok && syntax.Describe(call) == "Promise.race()" && len(call.ArgumentList) == 1 {
		if list, ok := call.ArgumentList[0].(*ast.ArrayLiteral); ok {
			return slices.DeleteFunc(slices.Clone(list.Value), func(item ast.Expression) bool { return !isPath(item) })
		}
	}
	return nil
}

// returned makes a site of a call whose result is returned, unless it is one of esbuild's helpers.
func (m *marker) returned(slot *ast.Expression, ancestors []any) {
	call, ok := syntax.Bare(*slot).(*ast.CallExpression)
	if ok && !syntax.IsHelper(syntax.LastName(call.Callee)) {
		m.await(slot, call.Idx0(), ancestors, true)
	}
}

// mayRelease matches the calls that may release a lock.
var mayRelease = regexp.MustCompile(`(?i)(del|unlink|eval|release|unlock)\w*\(\)$`)

// pausable makes a site of an await. If that may release a lock, a driver can add work before it.
func (m *marker) pausable(n *ast.AwaitExpression, ancestors []any) {
	at := n.Await
	firstEdit := len(m.edits)
	label := m.await(&n.Argument, at, ancestors, false)
	site := m.Awaits[label]
	if site == nil || site.File != trace.ProgramFile || !mayRelease.MatchString(site.Text) {
		return
	}

	// Edits run in reverse, so this one wraps the result of the await's own.
	site.Pausable = true
	m.edits = slices.Insert(m.edits, firstEdit, func() {
		pause := &ast.ConditionalExpression{
			Test:       hook("pauses", at, stringAt(at, label)),
			Consequent: &ast.AwaitExpression{Await: at, Argument: hook("pause", at)},
			Alternate:  numberAt(at, 0),
		}
		n.Argument = &ast.SequenceExpression{Sequence: []ast.Expression{pause, n.Argument}}
	})
}

// await makes a site of an expression and returns its label. It returns "" outside the user's code, and
// for a promise chain, whose start is the site.
func (m *marker) await(slot *ast.Expression, at file.Idx, ancestors []any, returned bool) string {
	place, own := m.place(at)
	if !own || chainStart(*slot) != nil {
		return ""
	}

	site := &Await{Place: place, Text: syntax.Describe(*slot), Returned: returned}
	site.Caught = site.Text == "Promise.allSettled()"
	site.Callback = callsParameter(*slot, ancestors)
	if len(ancestors) > 0 && returned {
		_, site.Detached = ancestors[len(ancestors)-1].(*ast.ExpressionStatement)
	}
	m.readContext(site, ancestors)
	label := m.awaits.next(place)
	m.add(label, site, *slot, ancestors)

	if _, isCall := syntax.Bare(*slot).(*ast.CallExpression); isCall && place.File == trace.ProgramFile {
		key := twinKey{fingerprint: fingerprint(*slot)}
		if i := slices.IndexFunc(ancestors, m.isEntryFunction); i >= 0 {
			key.function = ancestors[i]
		}
		m.twins[key] = append(m.twins[key], label)
	}

	method := "awaited"
	if returned {
		method = "returned"
	}
	m.edits = append(m.edits, func() {
		*slot = &ast.ConditionalExpression{
			Test:       hook("begin", at, stringAt(at, label)),
			Consequent: hook("replace", at, append([]ast.Expression{stringAt(at, label)}, contenders(*slot)...)...),
			Alternate:  hook(method, at, stringAt(at, label), *slot),
		}
	})
	return label
}

// plain makes a site of a call that is not awaited, so that a driver can skip it if it throws.
// It returns nil for any other expression.
func (m *marker) plain(slot *ast.Expression, ancestors []any) *Await {
	_, called := (*slot).(*ast.CallExpression)
	_, constructed := (*slot).(*ast.NewExpression)
	_, promise := syntax.Chained(*slot)
	if !(called || constructed) || promise != nil {
		return nil
	}

	at := (*slot).Idx0()
	text := syntax.Describe(*slot)
	place, own := m.place(at)
	inEntryFile := own && place.File == trace.ProgramFile
	if !inEntryFile || notPlain.MatchString(text) || !slices.ContainsFunc(ancestors, m.isEntryFunction) {
		return nil
	}
	label := m.calls.next(place) + plainSuffix
	m.add(label, &Await{Place: place, Text: text, Returned: true, Plain: true}, *slot, ancestors)
	m.edits = append(m.edits, func() {
		*slot = &ast.ConditionalExpression{
			Test:       hook("begin", at, stringAt(at, label)),
			Consequent: hook("omit", at, stringAt(at, label)),
			Alternate:  hook("returned", at, stringAt(at, label), *slot),
		}
	})
	return m.Awaits[label]
}

// spawnsEach recognizes items.forEach(async (item) => …), which waits for none of its calls.
func spawnsEach(e ast.Expression) bool {
	call, ok := e.(*ast.CallExpression)
	return ok && syntax.LastName(call.Callee) == "forEach" && slices.ContainsFunc(call.ArgumentList, isAsyncFunction)
}

func isAsyncFunction(e ast.Expression) bool {
	arrow, _ := e.(*ast.ArrowFunctionLiteral)
	function, _ := e.(*ast.FunctionLiteral)
	return (arrow != nil && arrow.Async) || (function != nil && function.Async)
}

// lookup lets a stand-in that is used as an index find something, as in const plan = plans[name].
func (m *marker) lookup(b *ast.Binding) {
	if index, ok := b.Initializer.(*ast.BracketExpression); ok && isPath(index.Left) {
		if _, own := m.place(index.LeftBracket); own {
			m.wrap(&index.Member, "index", index.LeftBracket, index.Left)
		}
	}
}

// isEntryFunction reports whether a node is a function of the entry file.
func (m *marker) isEntryFunction(node any) bool {
	if !syntax.IsFunction(node) {
		return false
	}
	place, own := m.place(syntax.Opening(node))
	return own && place.File == trace.ProgramFile
}

// transaction matches the functions that commit once their callback has returned.
var transaction = regexp.MustCompile(`(?i)^(\$|with|run|runIn|in|do)?(transaction(al)?|tx)$`)

// readContext notes the statements and handlers that surround an await.
func (m *marker) readContext(site *Await, ancestors []any) {
	site.Uncommitted = inTransaction(ancestors)

	// The await's function may itself be a handler, as in promise.catch(async () => ...).
	inside := local(ancestors)
	if len(inside) > 0 && syntax.IsFunction(inside[0]) {
		site.Function = m.id(inside[0])
		if outside := ancestors[:len(ancestors)-len(inside)]; len(outside) > 0 {
			call, _ := outside[len(outside)-1].(ast.Expression)
			method, _ := syntax.Chained(call)
			site.InCatch = method == "catch"
			site.InFinally = method == "finally"
		}
	}

	for i, node := range inside {
		var child any
		if i+1 < len(inside) {
			child = inside[i+1]
		}
		m.readAncestor(site, node, child)
	}
}

// readAncestor notes what one node in an await's own function says about it. child is the next node on
// the way down to the await, or nil.
func (m *marker) readAncestor(site *Await, node, child any) {
	switch n := node.(type) {
	case *ast.TryStatement:
		if n.Finally != nil && child == any(n.Finally) {
			site.InFinally = true
		}
		if child == any(n.Body) {
			site.Protected = true
			// A promise that is returned without await escapes the catch block.
			if !site.Returned && n.Catch != nil && !syntax.Contains[*ast.ThrowStatement](n.Catch) {
				site.Caught = true
			}
		}
	case *ast.CatchStatement:
		site.InCatch = true
	case *ast.IfStatement:
		if _, isArm := child.(ast.Statement); isArm {
			site.Branch = m.id(child)
		}
	case *ast.CallExpression:
		method, _ := syntax.Chained(n)
		if method == "catch" || method == "finally" {
			site.Protected = true
		}
		if method == "catch" && !syntax.Contains[*ast.ThrowStatement](n.ArgumentList) {
			site.Caught = true
		}
	}
}

// inTransaction reports whether a node with these ancestors is in the callback of a database transaction.
func inTransaction(ancestors []any) bool {
	for i, node := range ancestors {
		call, ok := node.(*ast.CallExpression)
		if ok && transaction.MatchString(syntax.LastName(call.Callee)) {
			return slices.ContainsFunc(ancestors[i:], syntax.IsFunction)
		}
	}
	return false
}

// takesText reports whether a Redis client or Redlock has a method that would reject a stand-in, or
// mistake it for a callback.
func takesText(method string) bool {
	command := vocabulary.Command(method)
	return command != 0 && !command.Has(vocabulary.Carrier) && command != vocabulary.Library|vocabulary.Releases
}

// command converts the stand-ins among the arguments of what may be a Redis command.
func (m *marker) command(call *ast.CallExpression) {
	dot, ok := call.Callee.(*ast.DotExpression)
	if !ok || len(call.ArgumentList) == 0 || !takesText(syntax.LastName(dot)) {
		return
	}
	at := call.LeftParenthesis
	if _, own := m.place(at); !own {
		return
	}
	var receiver ast.Expression = &ast.NullLiteral{Idx: at}
	if isPath(dot.Left) {
		receiver = dot.Left
	}
	m.edits = append(m.edits, func() {
		args := &ast.ArrayLiteral{LeftBracket: at, RightBracket: at, Value: call.ArgumentList}
		converted := hook("command", at, receiver, stringAt(at, syntax.LastName(dot)), args)
		call.ArgumentList = []ast.Expression{&ast.SpreadElement{Expression: converted}}
	})
}

// destructuring gives a stand-in as many items as a pattern needs, and lets the pattern's
// defaults apply.
func (m *marker) destructuring(b *ast.Binding) {
	if b.Initializer == nil {
		return
	}
	at := b.Target.Idx0()
	wrapOwn := func(method string, argument ast.Expression) {
		if _, own := m.place(at); own {
			m.wrap(&b.Initializer, method, at, argument)
		}
	}

	switch pattern := b.Target.(type) {
	case *ast.ArrayPattern:
		wrapOwn("items", numberAt(at, len(pattern.Elements)))
	case *ast.ObjectPattern:
		if names := defaults(pattern); len(names) > 0 {
			wrapOwn("without", stringAt(at, strings.Join(names, " ")))
		}
	}
}

// defaults returns the properties for which a pattern has a default.
func defaults(pattern *ast.ObjectPattern) (names []string) {
	for _, property := range pattern.Properties {
		switch p := property.(type) {
		case *ast.PropertyShort:
			if p.Initializer != nil {
				names = append(names, p.Name.Name.String())
			}
		case *ast.PropertyKeyed:
			if _, assigned := p.Value.(*ast.AssignExpression); assigned && !p.Computed {
				names = append(names, syntax.LastName(p.Key))
			}
		}
	}
	return names
}
