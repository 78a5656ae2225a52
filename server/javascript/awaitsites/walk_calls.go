package awaitsites

import (
	"maps"
	"slices"
	"strings"

	"github.com/grafana/sobek/ast"

	"lockstep/server/javascript/syntax"
)

// The built-ins whose first argument is a function. A timer calls it later, and an iterator at once.
var (
	timers    = strings.Fields("setTimeout setInterval setImmediate queueMicrotask nextTick")
	iterators = strings.Fields("map flatMap forEach filter find some every reduce")
)

// call evaluates a call with its arguments.
func (w *walk) call(call sourceCall, f flow) flow {
	if method, promise := syntax.Chained(call.CallExpression); method != "" {
		return w.chain(call, method, *promise, f)
	}
	switch syntax.Path(call.Callee) {
	case "process.exit":
		return nil
	case "__name": // esbuild's form of a function or a class that has a name
		return w.expression(call.ArgumentList[0], f)
	case "__using": // esbuild's form of await using lock = acquire()
		return w.expression(call.ArgumentList[1], f)
	}

	// Each argument's value is kept for the parameter that gets it.
	f = w.expression(call.Callee, f)
	for i, argument := range call.ArgumentList {
		f = w.expression(argument, f).with(func(s *state) { *s = s.set(argumentOf(call, i), s.value) })
	}

	w.followed[call.CallExpression] = w.steps <= maxSteps
	awaited := w.promises.isAwaited(call, w.holder)
	passed := w.passed[w.scopes.variable(syntax.Bare(call.Callee))]
	switch {
	case passed == nil || w.lock.roles[call.CallExpression] != noRole:
		return w.apply(call, awaited, f)
	case w.isFunction(passed):
		return w.enter(w.definition(passed), call, awaited, f)
	}
	return w.callNamed(passed, awaited, f)
}

// argumentOf returns the variable that holds the value of a call's argument.
func argumentOf(call sourceCall, i int) variable {
	return variable{scope: call.ArgumentList[i]}
}

// apply makes a call whose arguments have been evaluated.
func (w *walk) apply(call sourceCall, awaited bool, f flow) flow {
	attempts := w.attempts
	entry := f
	function := w.definition(call.Callee)

	defer func(outer bool) { w.ofOtherKey = outer }(w.ofOtherKey)
	w.ofOtherKey = w.ofOtherKey || w.asksForOtherKey(call)

	// A script that runs beside the work is taken for the watchdog's.
	inBackground := slices.ContainsFunc(f, func(s state) bool { return s.detached })

	switch role := w.lock.roles[call.CallExpression]; {
	case role == acquires:
		w.enterAcquirer(call, function, f)
		f = w.acquire(w.forget(f))
	case role == wraps:
		f = w.wrap(call, f)
	case role == releases:
		w.summarized[function] = true
		w.releaseCount++
		return w.mayThrow(w.forget(f).released())
	case role == maybeRelease, role == runsScript && !inBackground:
		w.releaseCount++
		return w.mayThrow(join(f, f.released()))
	case w.mustEnter(call, function, f):
		f = w.enter(function, call, awaited, f)
	default:
		return w.opaque(call, function, awaited, f)
	}

	if w.attempts > attempts && !w.lock.tried[call.CallExpression] && !w.inAcquirer {
		w.note(call, awaited, entry).relocks = true
	}
	return f
}

func (w *walk) mayThrow(f flow) flow {
	w.leave(throws, f)
	return f.yields(value{})
}

// enterAcquirer walks a function that acquires the lock, only to place its calls. What it returns is often
// more than a [value] can express.
func (w *walk) enterAcquirer(call sourceCall, function any, f flow) {
	if function == nil {
		return
	}
	defer func(outer bool) { w.inAcquirer = outer }(w.inAcquirer)
	w.inAcquirer = true
	w.catch(throws, func() { w.enter(function, call, true, f) })
}

// acquire returns the paths after an attempt, with the values that the walk's [reply] gives them.
func (w *walk) acquire(f flow) flow {
	reply := w.reply
	if w.inAcquirer {
		reply = truthyIfGranted
	}

	w.attempts++
	granted, refused := f.attempted(w.ofOtherKey)
	w.leave(throws, refused)
	result := value{known: true, truthy: reply == truthyIfGranted, ofLock: true}
	switch reply {
	case throwsIfRefused:
		return granted.yields(constant(true))
	case unknownReply:
		return join(granted, refused).yields(value{})
	}
	return join(granted.yields(result), refused.yields(result.not()))
}

// wrap returns the paths after a call such as redlock.using(), which may return or throw if it is refused.
func (w *walk) wrap(call sourceCall, f flow) flow {
	w.attempts++
	granted, refused := f.attempted(w.ofOtherKey)

	arguments := withProperties(call.ArgumentList)
	callbacks := w.callbacks(arguments)
	if len(callbacks) == 0 && len(arguments) > 0 {
		last := arguments[len(arguments)-1]
		if w.builtIns.imported[syntax.Name(root(unbound(last)))] { // as in withLock(key, gateway.charge)
			callbacks = w.named(last)
		}
	}

	ended := w.finally(func() flow {
		ended := granted
		for _, callback := range callbacks {
			if function := w.definition(callback); function != nil {
				ended = join(ended, w.body(function, function, true, granted))
			} else {
				ended = join(ended, w.callNamed(callback, true, granted))
			}
		}
		return ended
	}, flow.released)
	return w.mayThrow(join(ended.released(), refused))
}

// mustEnter reports whether the calls of a function have to be placed one by one. Otherwise they all stand
// where its own call does, and the user knows them by that.
func (w *walk) mustEnter(call sourceCall, function any, f flow) bool {
	if function == nil || slices.Contains(w.active, function) {
		return false
	}
	if w.lock.touching[function] || syntax.IsFunction(call.Callee) {
		return true
	}

	// A callback such as () => collect(id) only leads to the work.
	isOnlyCall := w.holder != nil && !w.lock.touching[w.holder] && len(w.workIn(w.holder)) == 1
	if isOnlyCall && f.has(Under) && w.promises.isAwaited(call, w.holder) && len(w.workIn(function)) > 0 {
		return true
	}
	return w.leavesWork(function)
}

// leavesWork reports whether a function, or one that it calls, has a callback that it does not wait for.
func (r *workReader) leavesWork(function any) bool {
	if leaves, known := r.leaving[function]; known || function == nil {
		return leaves
	}

	r.leaving[function] = false // for a recursive call
	r.leaving[function] = slices.ContainsFunc(r.calls, func(call sourceCall) bool {
		if !call.isIn(function) {
			return false
		}
		if slices.Contains(timers, syntax.LastName(call.Callee)) && len(call.ArgumentList) > 0 {
			name := unbound(call.ArgumentList[0])
			return isPath(name) && r.mayBeWork(r.callAt[name])
		}
		isLeft := innermostFunction(call.ancestors) != function && !r.promises.isAwaited(call, function)
		return r.isWork[call.CallExpression] && (isLeft || r.leavesWork(r.definition(call.Callee)))
	})
	return r.leaving[function]
}

// enter walks one of the file's functions for a call.
func (w *walk) enter(function any, call sourceCall, awaited bool, f flow) flow {
	outer := w.passed
	defer func() { w.passed = outer }()
	passed := maps.Clone(outer)

	params, _ := syntax.Function(function)
	for i, param := range params.List {
		if i >= len(call.ArgumentList) {
			f = w.assign(param.Target, f.yields(value{}))
			continue
		}
		f = w.assign(param.Target, f.with(func(s *state) { s.value = s.facts[argumentOf(call, i)] }))

		name := syntax.Name(param.Target)
		passed[variable{function, name}] = w.resolve(call.ArgumentList[i])
		if options, ok := call.ArgumentList[i].(*ast.ObjectLiteral); ok {
			for _, property := range options.Value {
				if key, e := syntax.Definition(property); e != nil {
					passed[variable{function, strings.TrimPrefix(name+"."+key, ".")}] = w.resolve(e)
				}
			}
		}
	}
	delete(passed, variable{function, ""})

	w.passed = passed
	return w.body(function, function, awaited, f)
}

// resolve returns the function or the name that an argument stands for, or nil.
func (w *walk) resolve(e ast.Expression) ast.Expression {
	e = syntax.Unwrap(unbound(e))
	if argument := w.passed[w.scopes.variable(e)]; argument != nil {
		return argument
	}
	if isPath(e) || syntax.IsFunction(e) {
		return e
	}
	return nil
}

// body walks a function, for whose calls holder must wait. It returns the paths on which its caller goes on.
func (w *walk) body(function, holder any, awaited bool, f flow) flow {
	if slices.Contains(w.active, function) {
		return w.mayThrow(f)
	}
	outer := w.frame
	w.holder = holder
	w.unawaited = f.has(Under) && (w.unawaited || (!awaited && holder == function))
	w.active = append(w.active, function)
	w.entered[function] = true
	defer func() {
		w.frame = outer
		w.active = w.active[:len(w.active)-1]
	}()

	run := func(f flow) (ended flow) {
		returned := w.catch(returns, func() {
			switch _, body := syntax.Function(function); body := body.(type) {
			case *ast.BlockStatement:
				ended = w.statement(body, f).yields(constant(false))
			case *ast.ExpressionBody:
				ended = w.expression(body.Expression, f)
			}
		})
		return join(ended, returned)
	}
	if awaited || !isAsync(function) {
		return run(f)
	}
	return w.detach(f, run)
}

func isAsync(function any) bool {
	if arrow, ok := function.(*ast.ArrowFunctionLiteral); ok {
		return arrow.Async
	}
	return function.(*ast.FunctionLiteral).Async
}

// detach walks code for which its caller does not wait. The caller goes on with its own paths, but from
// then on that code may have released the lock.
func (w *walk) detach(f flow, run func(flow) flow) flow {
	releaseCount := w.releaseCount
	w.catch(throws, func() { run(f.with(func(s *state) { s.detached = true })) })
	if w.releaseCount > releaseCount {
		f = join(f, f.released())
	}
	return w.forget(f).yields(value{})
}

// bind gives the value of the last expression to a function's first parameter.
func (w *walk) bind(function any, f flow) flow {
	params, _ := syntax.Function(function)
	for _, param := range params.List {
		f = w.assign(param.Target, f).yields(value{})
	}
	return f
}

// callNamed makes the call that a passed name stands for, as in ids.map(pay).
func (w *walk) callNamed(name ast.Expression, awaited bool, f flow) flow {
	call, ok := w.callAt[name]
	if !ok {
		return w.mayThrow(f)
	}
	w.isWork[call.CallExpression] = w.mayBeWork(call) && w.lock.roles[call.CallExpression] == noRole
	return w.apply(call, awaited, f)
}

// inPlace calls the callback of a built-in or a service, whose calls belong to the function around it.
func (w *walk) inPlace(e ast.Expression, awaited bool, f flow) flow {
	if function := w.definition(e); syntax.IsFunction(e) || w.lock.touching[function] {
		holder := function
		if syntax.IsFunction(e) && (w.holder == nil || slices.Contains(w.scopes.ancestors(e), w.holder)) {
			holder = w.holder
		}
		return w.body(function, holder, awaited, w.bind(function, f))
	}
	return w.callNamed(e, awaited, f)
}

// callbacks returns the file's functions among some arguments.
func (w *walk) callbacks(arguments []ast.Expression) (functions []ast.Expression) {
	for _, argument := range arguments {
		if e := w.resolve(argument); e != nil && w.isFunction(e) {
			functions = append(functions, e)
		}
	}
	return functions
}

// named returns an argument that can only be a function, if it is one or has a name.
func (w *walk) named(argument ast.Expression) []ast.Expression {
	if e := w.resolve(argument); e != nil {
		return []ast.Expression{e}
	}
	return nil
}

// opaque makes a call without entering its function. That may call its callbacks any number of times: before
// it ends if it is awaited or a built-in, and otherwise at any time.
func (w *walk) opaque(call sourceCall, function any, awaited bool, f flow) flow {
	if w.isWork[call.CallExpression] {
		w.note(call, awaited, f)
	}
	w.summarized[function] = true

	name := syntax.LastName(call.Callee)
	isTimer := slices.Contains(timers, name)
	isBuiltIn := w.builtIns.has(call)
	iterates := slices.Contains(iterators, name) && (isBuiltIn || name == "map" || name == "forEach")
	callbacks := w.callbacks(withProperties(call.ArgumentList))
	if (isTimer || iterates) && len(call.ArgumentList) > 0 {
		callbacks = w.named(call.ArgumentList[0])
	}

	for _, callback := range callbacks {
		if isTimer || !(awaited || isBuiltIn || iterates) {
			f = w.schedule(callback, f)
		} else {
			f = w.repeat(callback, awaited && !dropsPromises(call.CallExpression, call.ancestors), f)
		}
	}
	return w.mayThrow(f)
}

// repeat calls a callback any number of times.
func (w *walk) repeat(callback ast.Expression, awaited bool, f flow) flow {
	for {
		next := join(f, w.inPlace(callback, awaited, f.yields(value{})))
		if next.equal(f) {
			return f
		}
		f = next
	}
}

// schedule calls a callback at an unknown time.
func (w *walk) schedule(callback ast.Expression, f flow) flow {
	if w.holder == nil && !f.has(Under) {
		return f // the top-level code sets the program up, as app.get() does
	}
	return w.detach(f, func(f flow) flow {
		return w.inPlace(callback, true, f.later().with(func(s *state) { *s = state{status: s.status} }))
	})
}

// construct evaluates new X(). A Promise calls its executor at once.
func (w *walk) construct(n *ast.NewExpression, f flow) flow {
	f = w.parts(n, f)
	for _, callback := range w.callbacks(n.ArgumentList) {
		if syntax.Name(n.Callee) == "Promise" {
			f = w.inPlace(callback, true, f)
		} else {
			f = w.schedule(callback, f)
		}
	}
	return w.mayThrow(f).yields(constant(true))
}

// chain evaluates a call of then, catch or finally on a promise.
func (w *walk) chain(call sourceCall, method string, promise ast.Expression, f flow) flow {
	awaited := w.promises.isAwaited(call, w.holder)
	handler := func(i int, f flow) flow {
		if i < len(call.ArgumentList) && w.resolve(call.ArgumentList[i]) != nil {
			return w.inPlace(w.resolve(call.ArgumentList[i]), true, f.later())
		}
		return w.parts(call.ArgumentList[min(i, len(call.ArgumentList)):], f)
	}

	run := func(f flow) (ended flow) {
		if method == "finally" {
			return w.finally(func() flow { return w.expression(promise, f) }, func(f flow) flow { return handler(0, f) })
		}
		thrown := w.catch(throws, func() { ended = w.expression(promise, f) })
		onError := 0
		if method == "then" {
			ended = handler(0, ended)
			onError = 1
		}
		if onError >= len(call.ArgumentList) {
			w.leave(throws, thrown)
			return ended
		}
		return join(ended, w.handle(func() flow { return handler(onError, thrown.yields(value{})) }))
	}
	if awaited {
		return run(f)
	}
	return w.detach(f, run)
}
