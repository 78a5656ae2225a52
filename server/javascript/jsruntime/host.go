package jsruntime

import (
	"cmp"
	"math"
	"reflect"
	"sync"

	"github.com/grafana/sobek"

	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

// freeClockReads is how often one task can read a clock before each read takes a
// millisecond. Computation takes no virtual time, so a busy-wait loop would never end.
const freeClockReads = 1000

// member is a property of a JavaScript object. Its value may be any Go value that sobek can convert.
type member struct {
	name  string
	value any
}

// toNamedValue converts a Go value, and gives a function the name that a program sees in its name
// property and in stack traces. The interpreter would use the Go name, which changes when code moves.
func toNamedValue(vm *sobek.Runtime, name string, value any) sobek.Value {
	converted := vm.ToValue(value)
	if reflect.ValueOf(value).Kind() == reflect.Func {
		const writable, configurable, enumerable = sobek.FLAG_FALSE, sobek.FLAG_TRUE, sobek.FLAG_FALSE
		check(converted.ToObject(vm).DefineDataProperty("name", vm.ToValue(name), writable, configurable, enumerable))
	}
	return converted
}

func (p *process) assign(object *sobek.Object, members ...member) *sobek.Object {
	for _, m := range members {
		check(object.Set(m.name, toNamedValue(p.vm, m.name, m.value)))
	}
	return object
}

func (p *process) object(members ...member) *sobek.Object {
	return p.assign(p.vm.NewObject(), members...)
}

func (p *process) array(texts []string) *sobek.Object {
	items := make([]any, len(texts))
	for i, text := range texts {
		items[i] = text
	}
	return p.vm.NewArray(items...)
}

// hostModule returns the module that lib/host.d.ts describes. Programs cannot import it.
//
// The functions that run for every command take a [sobek.FunctionCall], because the interpreter
// calls any other signature through reflection.
func (p *process) hostModule() *sobek.Object {
	client, jobs := p.client, p.client.Jobs()
	var resources []string
	for _, job := range jobs {
		resources = append(resources, job.Resource)
	}

	return p.lazyMembers([]member{
		// The scenario.
		{"id", client.ID()},
		{"nodes", p.array(client.Hosts(false))},
		{"sentinels", p.array(client.Hosts(true))},
		{"shards", int(client.Shards())},
		{"needsCluster", trace.NeedsCluster},
		{"notSupported", trace.NotSupported},
		{"notInProgram", trace.NotInProgram},
		{"resources", p.array(resources)},
		{"writeAt", milliseconds(jobs[0].WriteAt)},
		{"takes", milliseconds(jobs[0].Takes)},
		{"pid", client.Options().PID},
		{"calls", max(client.Options().Calls, 1)},
		{"callDelay", milliseconds(client.Options().CallDelay)},
		{"workThrows", client.Options().WorkThrows},

		// The process.
		{"line", func(sobek.FunctionCall) sobek.Value { return p.vm.ToValue(p.origin()) }},
		{"now", p.now},
		{"block", p.block},
		{"log", func(level, text string) { defer p.resume(); p.here().Log(level, text) }},
		{"exit", p.exit},
		{"onTerminate", p.onTerminate},
		{"throwing", func(thrown sobek.Value) { p.lines.setOrigin(thrown, p.lines.current()) }},
		{"onUncaught", func(handler sobek.Value) { p.onUncaught = handler }},

		// The event loop.
		{"setTimer", p.setTimer},
		{"refTimer", p.timers.setRef},
		{"clearTimer", p.timers.remove},
		{"keepAlive", func(busy sobek.Value) { p.keepAlive = append(p.keepAlive, busy) }},

		// Redis clients and their connections.
		{"client", p.clientNamed},
		{"assumedVersionHint", p.assumedVersionHint},
		{"resolve", p.resolve},
		{"slots", p.slots},
		{"dial", p.dial},
		{"send", p.send},
		{"close", p.close},
		{"note", p.note},
		{"createdNodeRedis", func() { p.nodeRedisLine = cmp.Or(p.nodeRedisLine, p.lines.current()) }},
		{"connectedNodeRedis", func() { p.connected = true }},

		// The program's surroundings.
		{"filename", p.code.project.PathOf(trace.ProgramFile)},
		{"cwd", cmp.Or(p.code.project.WorkingDir, "/")},
		{"scripts", func() map[string]string { return p.code.project.Scripts }},
		{"context", func() sobek.Value { return p.lines.ambient.context }},
		{"setContext", func(context sobek.Value) { p.lines.ambient.context = context }},
		{"standIns", sync.OnceValue(p.standInHost)},
		{"environment", p.environment},
		{"impliedVariable", p.impliedVariable},
		{"readUnset", p.readUnset},
		{"lazyObject", p.newLazyObject},

		// The critical section.
		{"enter", func(task int, fence int64) { defer p.resume(); p.here().InTask(task).Enter(fence) }},
		{"leave", func(task int, failure string) { defer p.resume(); p.here().InTask(task).Leave(failure) }},
		{"enterShared", func(task int, fence int64) { defer p.resume(); p.here().InTask(task).EnterShared(fence) }},
		{"enterToWrite", func(task int, fence int64) { defer p.resume(); p.here().InTask(task).EnterToWrite(fence) }},
		{"working", func(ms float64) { defer p.resume(); p.here().Phase(trace.PhaseWork, duration(ms)) }},
		{"stalled", func() float64 { return milliseconds(client.Stalled()) }},
		{"writeCommand", func(task, job int, reading string) *sobek.Object {
			return p.array(client.InTask(task).WriteCommand(job, reading))
		}},

		// Requests and database queries.
		{"hasTraffic", client.HasTraffic()},
		{"hasTable", client.HasTable()},
		{"maxKeyBytes", world.MaxKeyBytes},
		{"maxValueBytes", world.MaxValueBytes},
		{"answer", p.answer},
		{"reject", p.reject},
		{"query", p.query},

		// The parts of Node.js that are written in Go, or that Lockstep lacks.
		{"encode", p.encode},
		{"decode", p.decode},
		{"digest", p.digest},
		{"randomBytes", p.randomBytes},
		{"parseURL", p.parseURL},
		{"unsupported", p.unsupported},
		{"lacks", func(message string) { p.lacks("Error: " + message) }},
		{"harmless", p.harmless},
		{"assumedURL", p.assumedURL},
		{"unsupportedGlobal", p.unsupportedGlobal},
		{"portableMath", p.portableMath},
	})
}

// here returns the client, after setting its source position to the running line.
func (p *process) here() *world.Program {
	return p.client.At(p.lines.current()).WokeAt(p.lines.wake.at)
}

func milliseconds(d trace.Duration) float64 { return float64(d) / 1000 }

// duration converts milliseconds. The result is positive, so that waiting always advances time.
func duration(ms float64) trace.Duration {
	if math.IsNaN(ms) {
		ms = 0
	}
	return trace.Duration(min(max(math.Round(ms*1000), 1), float64(4*run.TimeLimit)))
}

func (p *process) now() float64 {
	p.spin()
	return milliseconds(trace.Duration(p.client.Now()))
}

// spin counts a read of a clock, and lets time pass once the task has used its [freeClockReads].
func (p *process) spin() {
	p.clockReads++
	if p.clockReads <= freeClockReads {
		return
	}
	if p.clockReads == freeClockReads+1 {
		p.here().Phase(trace.PhaseBlock, 0)
	}
	p.client.Block(trace.Millisecond)
	p.resume()
}

// block implements host.block. It lets time pass without running the event loop.
func (p *process) block(ms float64) {
	p.here().Phase(trace.PhaseBlock, duration(ms))
	p.client.Block(duration(ms))
	p.resume()
}

// setTimer implements host.setTimer, and returns the timer's ID.
func (p *process) setTimer(call sobek.FunctionCall) sobek.Value {
	callback := call.Argument(0)
	delay := duration(call.Argument(1).ToFloat())
	ref := call.Argument(2).ToBoolean()
	own := call.Argument(3).ToBoolean()

	t := &timer{
		due:       p.client.Now().Add(delay),
		delay:     delay,
		callback:  callback,
		timerSite: p.lines.timerSite(),
		ambient:   p.lines.ambient,
		request:   p.lines.request,
		own:       ref || own,
	}
	t.ambient.timer = t.timerSite
	p.timers.add(t, ref)
	if ref {
		p.newTimer = t
	}
	return p.vm.ToValue(t.id)
}
