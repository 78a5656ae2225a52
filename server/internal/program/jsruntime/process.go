package jsruntime

import (
	"math/rand/v2"
	"path"
	"slices"
	"time"

	"github.com/grafana/sobek"
	"github.com/grafana/sobek/parser"

	"lockstep/sim/trace"
	"lockstep/sim/world"
)

const (
	maxCallDepth = 2000

	// A client library reconnects forever. These limit how long reconnecting keeps alive a
	// program that has no timer of its own: lingerAfterWork applies after its work, and
	// reconnectLimit before it.
	lingerAfterWork = trace.Minute
	reconnectLimit  = 10 * trace.Minute
)

// process is one client's JavaScript runtime and event loop.
type process struct {
	engine    *Engine
	code      *compiled
	client    *world.Program
	vm        *sobek.Runtime
	errorType sobek.Value
	modules   map[string]*sobek.Object
	lines     lineTracker

	task    func()         // the latest argument of try
	runTask sobek.Callable // calls task

	views        map[viewKey]*sobek.Object      // the modules as the program sees them
	placeholders map[*sobek.Object]missingValue // placeholders for modules that Lockstep lacks
	provided     map[string]*sobek.Object       // by [bundle.ModuleKey]: what a driver gives in place of a module
	standIns     standIns

	timers    timerQueue
	sockets   map[world.ConnID]*socket
	keepAlive []sobek.Value // functions that report whether a Redis client is busy
	progress  trace.Local   // when a reply last arrived or one of the program's own timers last fired

	quiet  quietPeriod
	server server
	inline inlineRecorder

	assumed map[string][]string // by kind: the subjects of the notes from assume

	unsetVariables []string // unset variables read from process.env, latest last
	nodeRedisLine  int      // where it first created a node-redis client
	connected      bool     // the program has called connect() on a node-redis client

	// These describe the current turn of the event loop.
	newTimer   *timer
	sent       bool
	clockReads int

	module     *sobek.Object  // set for a CommonJS script
	main       *sobek.Promise // set for an ES module
	rejections []rejection    // not handled so far
	onUncaught sobek.Value
	exited     bool

	emitSIGTERM sobek.Value
	sigtermLine int
}

func newProcess(e *Engine, client *world.Program, code *compiled) *process {
	vm := sobek.New()
	p := &process{
		engine: e, code: code, client: client, vm: vm, errorType: vm.Get("Error"), lines: lineTracker{vm: vm, positions: &code.positions, task: 1},
		sockets: make(map[world.ConnID]*socket), progress: client.Now(),
	}
	vm.SetParserOptions(parser.WithDisableSourceMaps) // or eval could read files
	vm.SetMaxCallStackSize(maxCallDepth)
	vm.SetRandSource(rand.New(rand.NewPCG(client.Seed(), 0)).Float64)
	vm.SetTimeSource(func() time.Time {
		p.spin()
		return time.UnixMicro(int64(client.Wall()))
	})
	p.lines.install()
	vm.SetPromiseRejectionTracker(p.trackRejection)
	p.installImports()
	p.installSymbols()
	p.installPowerOperator()
	installChains(vm)

	module := p.object(member{"exports", vm.NewObject()})
	p.module = module
	require := assign(vm.ToValue(p.require).ToObject(vm), member{"main", module})
	assign(vm.GlobalObject(), member{"require", require}, member{"module", module}, member{"exports", module.Get("exports")})
	filename := code.project.PathOf(trace.ProgramFile)
	assign(vm.GlobalObject(), member{"__filename", filename}, member{"__dirname", path.Dir(filename)})
	p.modules = map[string]*sobek.Object{hostFile: p.hostModule()}
	p.load("lib/globals.cjs")
	vm.SetGetImportMetaProperties(func(sobek.ModuleRecord) []sobek.MetaProperty {
		properties := []sobek.MetaProperty{
			{Key: "url", Value: vm.ToValue("file://" + filename)},
			{Key: "filename", Value: vm.ToValue(filename)},
			{Key: "dirname", Value: vm.ToValue(path.Dir(filename))},
			{Key: "main", Value: vm.ToValue(true)},
		}
		if code.project.UsesStandIns() {
			properties = append(properties, sobek.MetaProperty{Key: "env", Value: p.load("lib/process.cjs").Get("env")})
		}
		return properties
	})
	return p
}

// run runs the program until it exits.
func (p *process) run() {
	p.client.SetCallsWork(p.code.callsWork)
	p.keepUp()
	code := p.code
	p.turn(1, func() {
		p.startCoverage()
		p.printCaught()
		if code.extraMembers != nil {
			must(p.call(p.load("lib/missing_members.cjs"), code.extraMembers))
		}
		if code.setup != nil {
			p.setUpDriver()
		}
		switch {
		case code.outline != nil:
			p.printOutline()
		case code.record != nil:
			p.main = code.record.Evaluate(p.vm)
		default:
			must(p.call(must(p.vm.RunProgram(code.script))))
		}
	})
	for p.serve(); !p.exited && p.step(); p.serve() {
	}
	if p.client.HasTraffic() {
		p.client.Exit()
		return
	}
	if !p.exited && !p.client.Worked() {
		p.noteUnconnected()
	}
	// An await that never ends is harmless once the work is done, as in a lost Promise.race.
	if !p.exited && !p.client.Terminated() && (p.mainPending() || (!p.client.Worked() && p.lines.awaiting())) {
		p.client.At(p.lines.waitingAt()).Fail(trace.FailHang, "")
	}
	p.client.Exit()
}

// installSymbols defines the well-known symbols needed by syntax that esbuild rewrites, under
// the names that its helpers fall back to.
func (p *process) installSymbols() {
	symbol := p.vm.Get("Symbol").ToObject(p.vm)
	for _, name := range []string{"asyncIterator", "dispose", "asyncDispose"} {
		if symbol.Get(name) == nil {
			value := must(p.call(symbol.Get("for"), "Symbol."+name))
			must(value, symbol.DefineDataProperty(name, value, sobek.FLAG_FALSE, sobek.FLAG_FALSE, sobek.FLAG_FALSE))
		}
	}
}

func (p *process) mainPending() bool {
	return p.main != nil && p.main.State() == sobek.PromiseStatePending
}

// step waits for one timer or network event and handles it. It reports whether to go on.
func (p *process) step() bool {
	if t := p.newTimer; t != nil && t.ref && !p.sent && p.timers.byID[t.id] != nil && t.due > p.client.Now() {
		p.client.At(t.line).Sleeping(t.due.Sub(p.client.Now()))
	}
	p.newTimer, p.sent = nil, false
	if p.handleSignal() {
		return true
	}

	deadline, lingering := p.timers.nextDue(), false
	listening := p.client.HasTraffic() && !p.client.Terminated()
	if p.timers.refs == 0 && !listening && len(p.server.queries) == 0 {
		if !p.busy() {
			return false
		}
		if limit := p.progress.Add(lingerAfterWork); p.client.Worked() && !p.mainPending() && deadline > limit {
			deadline, lingering = limit, true
		} else if deadline > p.progress.Add(reconnectLimit) {
			deadline = trace.Forever
		}
	}
	keepAlive := p.keepAliveLine()
	if keepAlive > 0 {
		deadline = min(deadline, p.client.Now().Add(idleTime))
	}
	// As in Node, due timers run before replies that arrived during a pause.
	var event world.ConnEvent
	received := false
	if deadline > p.client.Now() {
		event, received = p.client.At(p.lines.waitingAt()).Poll(deadline)
	}
	if p.handleSignal() {
		keepAlive, lingering = 0, false
	}
	if keepAlive > 0 && !received {
		p.stopIfIdle(keepAlive)
	}
	for now := p.client.Now(); !p.exited && p.timers.nextDue() <= now; {
		t := p.timers.pop()
		if t.ref {
			p.progress = now
			p.countFiring(&t)
		}
		p.traceTimer(&t)
		p.turnFor(t.request, t.line, func() {
			p.lines.ambient = t.ambient
			must(p.call(t.callback))
		})
	}
	if received && !p.exited {
		p.dispatch(event)
	}
	return received || !lingering
}

// busy reports whether the program still waits for Redis. An idle connection counts only while
// the program has an unfinished await, which an unreferenced timer may still resolve.
func (p *process) busy() (busy bool) {
	p.turn(p.lines.task, func() {
		busy = slices.ContainsFunc(p.keepAlive, func(f sobek.Value) bool { return must(p.call(f)).ToBoolean() })
	})
	return !p.exited && (busy || (len(p.sockets) > 0 && p.timers.Len() > 0 && p.lines.awaiting()))
}

// turn runs one turn of the event loop: the task and then all microtasks. It handles whatever
// they leave uncaught.
func (p *process) turn(line int, task func()) { p.turnFor(0, line, task) }

// turnFor is like turn, for a task that belongs to a request.
func (p *process) turnFor(request, line int, task func()) {
	p.lines.request, p.lines.task, p.clockReads = request, line, 0
	p.lines.wake.at, p.lines.ambient = p.client.Wall(), ambient{}
	p.resume()
	if err := p.try(task); err != nil {
		p.uncaughtError(err)
	}
	for len(p.rejections) > 0 && !p.exited {
		r := p.rejections[0]
		p.rejections = p.rejections[1:]
		p.lines.ambient.attempt = r.attempt
		p.uncaught(r.promise.Result(), r.line, true)
	}
	p.flushRecords()
}

// resume directs interrupts to this process. Call it whenever another one may have run.
func (p *process) resume() {
	p.engine.running.Store(p.vm)
	if p.engine.stop.Load() != nil {
		p.vm.Interrupt(nil)
	}
}

// try runs Go code as if JavaScript had called it, so that exceptions become errors.
func (p *process) try(task func()) error {
	if p.runTask == nil {
		p.runTask, _ = sobek.AssertFunction(p.vm.ToValue(func(sobek.FunctionCall) sobek.Value {
			p.task()
			return sobek.Undefined()
		}))
	}
	p.task = task
	_, err := p.runTask(sobek.Undefined())
	return err
}

func (p *process) call(function sobek.Value, args ...any) (sobek.Value, error) {
	callable, ok := sobek.AssertFunction(function)
	if !ok {
		panic(p.vm.NewTypeError("expected a function"))
	}
	values := make([]sobek.Value, len(args))
	for i, arg := range args {
		values[i] = p.vm.ToValue(arg)
	}
	return callable(sobek.Undefined(), values...)
}
