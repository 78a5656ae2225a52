package awaitsites

import (
	"maps"
	"slices"

	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/token"

	"lockstep/server/javascript/syntax"
)

// expression returns the paths that evaluate an expression without an error, each with its value. It
// returns f for nil.
func (w *walk) expression(e ast.Expression, f flow) flow {
	w.steps++
	if len(f) == 0 || e == nil || w.steps > maxSteps {
		return f
	}
	if seen, isSite := w.reached[e]; isSite {
		w.reached[e] = seen | stagesOf(f)
	}
	if v := literal(e); v.known {
		return w.contents(e, f).yields(v)
	}

	switch n := e.(type) {
	case *ast.Identifier, *ast.DotExpression, *ast.PrivateDotExpression:
		return w.read(e, f)
	case *ast.Optional, *ast.OptionalChain:
		return w.expression(syntax.Bare(e), f)
	case *ast.AwaitExpression:
		return w.await(n.Argument, f)
	case *ast.CallExpression:
		return w.call(w.callAt[n], f)
	case *ast.TemplateLiteral:
		if n.Tag != nil {
			return w.call(w.callAt[n], w.parts(n.Expressions, f))
		}
	case *ast.NewExpression:
		return w.construct(n, f)

	case *ast.AssignExpression:
		if n.Operator == token.ASSIGN {
			return w.assign(n.Left, w.expression(n.Right, f))
		}
		return w.assign(n.Left, join(f, w.expression(n.Right, f)).yields(value{}))
	case *ast.ConditionalExpression:
		yes, no := w.test(n.Test, f)
		return join(w.expression(n.Consequent, yes), w.expression(n.Alternate, no))
	case *ast.UnaryExpression:
		return w.unary(n, f)
	case *ast.BinaryExpression:
		return w.binary(n, f)
	}
	return w.parts(e, f)
}

// await evaluates the operand of an await. One that is not a call, such as new Promise(), may be the lock's too.
func (w *walk) await(operand ast.Expression, f flow) flow {
	before := f
	f = w.expression(operand, f).later()
	if _, isCall := syntax.Bare(operand).(*ast.CallExpression); isCall {
		return f
	}

	isOperand := func(site siteNode) bool { return site.expression == operand }
	switch {
	case slices.ContainsFunc(w.acquisitions(), isOperand):
		return w.acquire(before)
	case slices.ContainsFunc(w.releases(), isOperand):
		w.releaseCount++
		return w.mayThrow(f.released())
	}
	w.leave(throws, f)
	return f
}

// contents evaluates what is inside a literal. A function's body runs only when it is called.
func (w *walk) contents(e ast.Expression, f flow) flow {
	if _, isClass := e.(*ast.ClassLiteral); isClass || syntax.IsFunction(e) {
		return f
	}
	return w.parts(e, f)
}

// literal returns the value of an expression that always has the same one.
func literal(e ast.Expression) value {
	switch n := e.(type) {
	case *ast.BooleanLiteral:
		return constant(n.Value)
	case *ast.NumberLiteral:
		return constant(n.Literal != "0")
	case *ast.StringLiteral:
		return constant(n.Value != "")
	case *ast.NullLiteral:
		return constant(false)
	case *ast.UnaryExpression: // esbuild writes undefined as void 0
		return value{known: n.Operator == token.VOID}
	case *ast.ObjectLiteral, *ast.ArrayLiteral, *ast.FunctionLiteral, *ast.ArrowFunctionLiteral, *ast.ClassLiteral:
		return constant(true)
	}
	return value{}
}

// read evaluates a variable or a property.
func (w *walk) read(e ast.Expression, f flow) flow {
	object, _ := syntax.Member(e)
	v := w.scopes.variable(e)
	return w.expression(object, f).with(func(s *state) {
		if fact := s.facts[v]; fact.known || object == nil {
			s.value = fact
		} else {
			s.value = s.derived()
		}
	})
}

// derived returns the value of something that is computed from the last expression, as result.acquired and
// reply === 'OK' are. Until a condition has read the lock's reply, it is taken to tell the same as that reply.
func (s state) derived() value {
	if s.value.ofLock && !s.tested {
		return s.value
	}
	return value{}
}

// assign gives the value of the last expression to a name, a path or a pattern.
func (w *walk) assign(target any, f flow) flow {
	_, isName := target.(*ast.Identifier)
	for _, v := range w.scopes.targets(target) {
		f = f.with(func(s *state) {
			to := s.value
			if !isName { // other code may change a property, and a pattern takes one
				to = s.derived()
			}
			if w.isTracked(v) {
				*s = s.set(v, to)
			}
		})
	}
	return f
}

// isTracked reports whether the walk sees every assignment to a variable. It does not enter every function.
func (w *walk) isTracked(v variable) bool {
	return !slices.ContainsFunc(w.scopes.writers[v], func(writer any) bool { return !w.lock.touching[writer] })
}

// forget drops the facts that other functions can change, after code whose paths the walk does not go on with.
func (w *walk) forget(f flow) flow {
	return f.with(func(s *state) {
		s.facts = maps.Clone(s.facts)
		maps.DeleteFunc(s.facts, func(v variable, _ value) bool { return len(w.scopes.writers[v]) > 0 })
	})
}

func (w *walk) unary(n *ast.UnaryExpression, f flow) flow {
	f = w.expression(n.Operand, f)
	switch n.Operator {
	case token.NOT:
		return f.with(func(s *state) { s.value = s.value.not() })
	case token.INCREMENT, token.DECREMENT:
		return w.assign(n.Operand, f.yields(value{}))
	}
	return f.yields(value{})
}

func (w *walk) binary(n *ast.BinaryExpression, f flow) flow {
	switch n.Operator {
	case token.LOGICAL_AND:
		yes, no := w.test(n.Left, f)
		return join(w.expression(n.Right, yes), no)
	case token.LOGICAL_OR:
		yes, no := w.test(n.Left, f)
		return join(yes, w.expression(n.Right, no))
	case token.COALESCE:
		left := w.expression(n.Left, f)
		_, no := split(left)
		return join(left, w.expression(n.Right, no))
	case token.EQUAL, token.STRICT_EQUAL:
		return w.equality(n, f)
	case token.NOT_EQUAL, token.STRICT_NOT_EQUAL:
		return w.equality(n, f).with(func(s *state) { s.value = s.value.not() })
	}
	return w.parts(n, f)
}

// equality evaluates whether the operands of a comparison are equal.
func (w *walk) equality(n *ast.BinaryExpression, f flow) flow {
	operand, other := n.Left, literal(n.Right)
	if !other.known {
		operand, other = n.Right, literal(n.Left)
	}
	if !other.known {
		return w.parts(n, f)
	}

	return w.expression(operand, f).with(func(s *state) {
		switch {
		case s.value.known && s.value.truthy != other.truthy:
			s.value.truthy = false
		case s.value.ofLock: // the reply is compared with the one that it has on this path
			s.value.truthy = true
		default:
			s.value = value{}
		}
	})
}

// test returns the paths on which a condition holds, and the others. A missing condition holds.
func (w *walk) test(e ast.Expression, f flow) (yes, no flow) {
	switch n := e.(type) {
	case nil:
		return f, nil
	case *ast.UnaryExpression:
		if n.Operator == token.NOT {
			no, yes = w.test(n.Operand, f)
			return yes.yields(constant(true)), no.yields(constant(false))
		}
	case *ast.Identifier:
		yes, no = split(w.expression(e, f))
		return w.assign(e, yes), w.assign(e, no) // a second test of it goes the same way
	}
	return split(w.expression(e, f))
}

// split separates the paths by the value of the last expression.
func split(f flow) (yes, no flow) {
	for _, s := range f {
		s.tested = s.tested || s.value.ofLock
		was := s.value
		s.value.known = true
		if !was.known || was.truthy {
			s.value.truthy = true
			yes = append(yes, s)
		}
		if !was.known || !was.truthy {
			s.value.truthy = false
			no = append(no, s)
		}
	}
	return join(yes), join(no)
}
