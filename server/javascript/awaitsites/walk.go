package awaitsites

import (
	"slices"

	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/token"

	"lockstep/server/javascript/syntax"
)

// maxSteps bounds the expressions that a walk evaluates, which multiply with nested loops and helpers.
const maxSteps = 100_000

// A walk follows every path through the functions that use the lock, and notes the stages at which each call
// is reached. Any call may throw, and a condition goes both ways unless the paths agree on its value. In
//
//	try { await load(); await release(); await charge(); } catch { await release(); await report(); }
//
// it reaches load() only under the lock, and charge() and report() only after the release.
type walk struct {
	*workReader
	reply reply
	steps int
	lost  bool // it has not found the acquisition, so it can place nothing

	frame
	exits  map[exit]flow               // the paths that have left the current statement
	passed map[variable]ast.Expression // the arguments of the active functions
	active []any

	entered    map[any]bool
	summarized map[any]bool                 // the functions that are listed by their calls, in place of their contents
	followed   map[*ast.CallExpression]bool // the calls that the walk has made
	visits     map[*ast.CallExpression]*visit
	reached    map[ast.Expression]stages // for the sites of the trial

	attempts, releaseCount int // that the walk has passed
}

// A frame describes the code that a walk is in.
type frame struct {
	holder     any  // the function that must wait for a call, or nil for the top-level code
	unawaited  bool // nothing waits for that function
	inHandler  bool // it handles an error
	inAcquirer bool // it is inside a function that acquires the lock for its caller
	ofOtherKey bool // it is inside a call that asks for a key which the trial did not test
}

// An exit is a way to leave a statement other than by its end.
type exit struct {
	token token.Token // BREAK, CONTINUE, RETURN or THROW
	label string
}

var (
	returns = exit{token: token.RETURN}
	throws  = exit{token: token.THROW}
)

func (w *walk) leave(by exit, f flow) {
	if len(f) > 0 {
		w.exits[by] = join(w.exits[by], f)
	}
}

// catch runs some code, and returns the paths that leave it in one way. The others go on leaving.
func (w *walk) catch(by exit, run func()) flow {
	outer := w.exits[by]
	delete(w.exits, by)
	run()
	caught := w.exits[by]
	w.exits[by] = outer
	return caught
}

func (w *walk) statements(list []ast.Statement, f flow) flow {
	for _, statement := range list {
		f = w.statement(statement, f)
	}
	return f
}

// statement returns the paths that reach the end of a statement, which may be nil.
func (w *walk) statement(statement ast.Statement, f flow) flow {
	if len(f) == 0 || statement == nil {
		return f
	}

	switch n := statement.(type) {
	case *ast.BlockStatement:
		return w.statements(n.List, f)
	case *ast.IfStatement:
		yes, no := w.test(n.Test, f)
		return join(w.statement(n.Consequent, yes), w.statement(n.Alternate, no))
	case *ast.SwitchStatement:
		return w.cases(n, f)
	case *ast.TryStatement:
		return w.try(n, f)

	case *ast.ReturnStatement:
		w.leave(returns, w.expression(n.Argument, f.yields(constant(false))))
		return nil
	case *ast.ThrowStatement:
		w.leave(throws, w.expression(n.Argument, f))
		return nil
	case *ast.BranchStatement:
		by := exit{token: n.Token}
		if n.Label != nil {
			by.label = n.Label.Name.String()
		}
		w.leave(by, f)
		return nil
	case *ast.LabelledStatement:
		broken := w.catch(exit{token.BREAK, n.Label.Name.String()}, func() { f = w.statement(n.Statement, f) })
		return join(f, broken)

	case *ast.WhileStatement:
		return w.loop(n, f, func(f flow) (flow, flow) { return w.test(n.Test, f) }, n.Body, nil)
	case *ast.ForStatement:
		return w.loop(n, w.parts(n.Initializer, f), func(f flow) (flow, flow) { return w.test(n.Test, f) }, n.Body, n.Update)
	case *ast.DoWhileStatement:
		first, broken := w.iteration(n, n.Body, f)
		return join(broken, w.loop(n, first, func(f flow) (flow, flow) { return w.test(n.Test, f) }, n.Body, nil))
	case *ast.ForOfStatement:
		return w.loop(n, w.expression(n.Source, f), w.nextItem(n.Into), n.Body, nil)
	case *ast.ForInStatement:
		return w.loop(n, w.expression(n.Source, f), w.nextItem(n.Into), n.Body, nil)
	}
	return w.parts(statement, f)
}

// loop repeats a body until no new path reaches its test.
func (w *walk) loop(loop ast.Statement, f flow, test func(flow) (yes, no flow), body ast.Statement, update ast.Expression) (ended flow) {
	for {
		yes, no := test(f)
		next, broken := w.iteration(loop, body, yes)
		ended = join(ended, no, broken)

		next = join(f, w.expression(update, next))
		if next.equal(f) {
			return ended
		}
		f = next
	}
}

// iteration runs the body of a loop once, and returns the paths that go on and those that break.
func (w *walk) iteration(loop, body ast.Statement, f flow) (next, broken flow) {
	broken = w.catch(exit{token: token.BREAK}, func() {
		continued := w.catch(exit{token: token.CONTINUE}, func() { next = w.statement(body, f) })
		next = join(next, continued)
	})
	if labelled, ok := w.scopes.parents[loop].(*ast.LabelledStatement); ok {
		by := exit{token.CONTINUE, labelled.Label.Name.String()}
		next = join(next, w.exits[by])
		delete(w.exits, by)
	}
	return next, broken
}

// nextItem returns the test of a loop over a collection.
func (w *walk) nextItem(into ast.ForInto) func(flow) (yes, no flow) {
	return func(f flow) (yes, no flow) { return w.assign(into, f.yields(value{})), f }
}

func (w *walk) cases(n *ast.SwitchStatement, f flow) (ended flow) {
	f = w.expression(n.Discriminant, f)
	broken := w.catch(exit{token: token.BREAK}, func() {
		for _, c := range n.Body {
			ended = w.statements(c.Consequent, join(ended, w.expression(c.Test, f)))
		}
	})
	if slices.ContainsFunc(n.Body, func(c *ast.CaseStatement) bool { return c.Test == nil }) {
		return join(ended, broken)
	}
	return join(ended, broken, f)
}

func (w *walk) try(n *ast.TryStatement, f flow) flow {
	guarded := func() (ended flow) {
		if n.Catch == nil {
			return w.statement(n.Body, f)
		}
		thrown := w.catch(throws, func() { ended = w.statement(n.Body, f) })
		if len(thrown) == 0 { // reading a property can throw too
			thrown = f
		}
		thrown = w.assign(n.Catch.Parameter, thrown.yields(value{}))
		return join(ended, w.handle(func() flow { return w.statement(n.Catch.Body, thrown) }))
	}
	if n.Finally == nil {
		return guarded()
	}
	return w.finally(guarded, func(f flow) flow { return w.statement(n.Finally, f) })
}

// handle runs the handler of an error.
func (w *walk) handle(handler func() flow) flow {
	defer func(outer bool) { w.inHandler = outer }(w.inHandler)
	w.inHandler = true
	return handler()
}

// finally runs cleanUp on each path that leaves some code. The path then goes on as it would have.
func (w *walk) finally(guarded func() flow, cleanUp func(flow) flow) flow {
	outer := w.exits
	w.exits = make(map[exit]flow)
	ended := guarded()
	pending := w.exits
	w.exits = outer

	keepingValue := func(f flow) (after flow) {
		for _, s := range f {
			after = join(after, cleanUp(flow{s}).yields(s.value))
		}
		return after
	}
	for by, f := range pending {
		w.leave(by, keepingValue(f))
	}
	return keepingValue(ended)
}

// parts evaluates the expressions and declarations in a node that has no control flow of its own.
func (w *walk) parts(node any, f flow) flow {
	syntax.WalkPre(node, func(part any) bool {
		switch n := part.(type) {
		case *ast.Binding:
			f = w.assign(n.Target, w.expression(n.Initializer, f.yields(constant(false))))
			return false
		case ast.Expression:
			if part != node {
				f = w.expression(n, f)
				return false
			}
		}
		return true
	})
	return f.yields(value{})
}
