package jsruntime

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"

	"github.com/grafana/sobek"

	"lockstep/sim/trace"
)

type rejection struct {
	promise *sobek.Promise
	line    int
	attempt *attempt
}

func (p *process) trackRejection(promise *sobek.Promise, operation sobek.PromiseRejectionOperation) {
	if operation == sobek.PromiseRejectionReject {
		p.rejections = append(p.rejections, rejection{promise, p.lines.current(), p.loading()})
	} else {
		p.rejections = slices.DeleteFunc(p.rejections, func(r rejection) bool { return r.promise == promise })
	}
}

func (p *process) newError(message string) *sobek.Object {
	return must(p.vm.New(p.errorType, p.vm.ToValue(message)))
}

// uncaughtError handles an error that the interpreter returned.
func (p *process) uncaughtError(err error) {
	line := p.lines.ofError(err)
	if reason := p.engine.stop.Load(); reason != nil {
		stopped := abort{*reason}
		stopped.reason.File, stopped.reason.Line = p.code.locate(line)
		panic(stopped)
	}
	switch err := err.(type) {
	case *sobek.Exception:
		p.uncaught(err.Value(), line, false)
	case *sobek.StackOverflowError:
		p.fail(line, "RangeError: Maximum call stack size exceeded")
	default:
		p.fail(line, err.Error())
	}
}

// uncaught handles a thrown value. As in Node, it ends the process unless a handler takes it.
func (p *process) uncaught(thrown sobek.Value, line int, rejected bool) {
	// Evaluating a module wraps the interpreter's own errors in a rejection.
	if t := thrown.ExportType(); t != nil && t.Implements(reflect.TypeFor[error]()) {
		p.uncaughtError(thrown.Export().(error))
		return
	}
	handled, text := false, "uncaught exception"
	err := p.try(func() {
		if handled = p.forgive(p.loading(), thrown); handled {
			return
		}
		var origin int
		text, origin = p.describe(thrown)
		line = cmp.Or(origin, line)
		handled = p.onUncaught != nil && must(p.call(p.onUncaught, thrown, rejected)).ToBoolean()
	})
	if _, ordinary := err.(*sobek.Exception); err != nil && !ordinary {
		p.uncaughtError(err)
	} else if !handled {
		p.noteCause(line, text)
		p.fail(line, p.explain(text))
	}
}

// describe returns the text of a thrown value, and the line that threw it or 0.
func (p *process) describe(thrown sobek.Value) (text string, line int) {
	text = must(p.call(p.load("lib/util.cjs").Get("format"), thrown)).String()
	if object, ok := thrown.(*sobek.Object); ok && object.Get("stack") != nil {
		line = cmp.Or(p.code.ofStackText(object.Get("stack").String()), p.lines.origins[object])
	}
	return text, line
}

func (p *process) fail(line int, text string) {
	if !p.exited {
		p.exited = true
		p.flushRecords()
		p.client.At(line).Fail(trace.FailException, text)
	}
}

// exit implements process.exit.
func (p *process) exit(code int) {
	if a := p.loading(); p.forgives(a) {
		p.unwind(a, "process.exit("+strconv.Itoa(code)+")")
	}
	if code != 0 && (code != terminatedStatus || !p.client.Terminated()) {
		line, text := p.lines.current(), "process.exit("+strconv.Itoa(code)+")"
		p.noteCause(line, text)
		p.fail(line, text)
	}
	p.exited = true
	p.vm.Interrupt(nil)
}
