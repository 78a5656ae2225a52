package world

import (
	"slices"
	"strconv"

	"lockstep/sim/analysis/lockinference"
	"lockstep/sim/lock"
	"lockstep/sim/trace"
)

// Program is the world's interface for an interpreter of user code. It adds the critical
// section, the console and failures to [Async], and infers the lock from the commands.
//
// A built-in lock reports that it holds the lock. User code only sends a command such as
// "SET job token NX PX 3000", and so the Program works out the events that the checker needs.
//
// A Program lasts for one incarnation of its client. A method that records an event lets the
// faults that it triggers take effect, so it may pause, or never return if the process crashes.
//
// [Program.At], [Program.For], [Program.InTask] and [Program.WokeAt] set the context of the calls
// that follow. They can be chained, as in p.At(12).InTask(1).Enter(0).
type Program struct {
	w       *world
	process *process
	worker  *activity // the coroutine that runs the interpreter
	env     *env

	// The lock, as inferred from the commands.
	lock *lockinference.Client
	info *trace.ClientInfo // the client's entry in the Start event; filled in as the lock is inferred

	// Connections; see program_command.go.
	conns    []*lockinference.Conn // indexed by ConnID-1
	commands []*programCommand     // the commands sent, indexed by Command.ID
	refused  bool                  // Lockstep has refused one of the commands as unsupported

	// Critical sections; see program_section.go.
	sections   []*programSection // all of them, in order of entry
	open       []*programSection // those that the program has not left
	depth      int               // how many are open
	entries    int               // how many were entered
	firstEntry trace.Local       // when the first was entered, on the monotonic clock
	task       int               // see InTask

	// Scheduled jobs; see cron.go.
	wokeAt   trace.Local // see WokeAt
	tickKeys []string    // the keys from which a critical section's cron tick has been read

	// What the end of the run needs to judge the program; see program_end.go.
	usage     lockUsage
	callsWork bool // its source code has a call to work() or enter()
	didWork   bool // it has sent a write or left the critical section before exiting, or SIGTERM excuses it
	exited    bool

	traffic  programTraffic
	logLines int // lines written to the console, including those dropped
}

// NewProgram starts a program. Call it first in the Life of a client that has a Program.
func NewProgram(life lock.Env) *Program {
	e := life.(*env)
	worker := e.a
	process := worker.p
	w := process.w

	worker.file = process.client.ProgramFile()
	worker.line = 1

	start := &w.events[0]
	p := &Program{
		w:       w,
		process: process,
		worker:  worker,
		env:     e,
		info:    &start.Clients[slices.Index(w.processes, process)],
	}
	p.lock = w.programs.locks.NewClient((*lockProcess)(p), p.info)
	p.wokeAt = p.Wall()
	w.programs.started = append(w.programs.started, p)

	e.Attempt()
	return p
}

// ProgramFile returns the file name that events give for the client's program.
func (c *Client) ProgramFile() string {
	if c.SharedProgram {
		return trace.ProgramFile
	}
	return string(c.ID) + ".js"
}

// ID returns the client's name.
func (p *Program) ID() string { return string(p.info.ID) }

// Jobs returns the client's work, one job per resource.
func (p *Program) Jobs() []lock.Job { return p.process.client.jobs() }

// Seed returns a random seed that differs between clients and between restarts.
func (p *Program) Seed() uint64 {
	return p.w.chooser.Choose("random "+p.ID()+"/"+strconv.Itoa(p.process.incarnation), 0)
}

// Now reads the monotonic clock.
func (p *Program) Now() trace.Local { return p.process.monotonic() }

// Wall reads the wall clock, counted from 1970.
func (p *Program) Wall() trace.Local { return p.w.wallClock(&p.process.endpoint).Add(epoch) }

// At sets the source line of the events that follow.
func (p *Program) At(line int) *Program {
	p.worker.line = line
	return p
}

// Phase records what the program is doing, and for how long if that is known.
func (p *Program) Phase(phase string, d trace.Duration) {
	p.report(trace.Event{Kind: trace.Phase, Phase: phase, Lasts: d})
}

// Sleeping records that the program waits for a timer. After a failed attempt, that is a retry
// delay. In the critical section it is part of the work, and is not recorded.
func (p *Program) Sleeping(d trace.Duration) {
	if p.depth > 0 {
		return
	}

	if refusedRequest, trying := p.lock.Trying(); trying {
		retryDelay := trace.Event{Kind: trace.Phase, Phase: trace.PhaseWait, Lasts: d}
		(*lockProcess)(p).Report(retryDelay, refusedRequest)
		return
	}
	p.Phase(trace.PhaseSleep, d)
}

// Block lets time pass without handling any event.
func (p *Program) Block(d trace.Duration) {
	p.worker.wakeAt = p.Now().Add(d)
	p.worker.reschedule()
	p.env.park(parkSleep)
}

// Stalled returns the remaining duration of a stall, which delays the work but not the event
// loop.
func (p *Program) Stalled() trace.Duration {
	return max(0, trace.Duration(p.process.stall.until-p.w.now))
}

// MaxLogLines is how many console lines one process may write.
const MaxLogLines = 200

// Log writes a line to the console.
func (p *Program) Log(level, text string) {
	p.logLines++
	if p.logLines > MaxLogLines+1 {
		return
	}
	if p.logLines == MaxLogLines+1 {
		level = "warn"
		text = "output truncated after " + strconv.Itoa(MaxLogLines) + " lines"
	}

	p.report(trace.Event{Kind: trace.Log, What: level, Detail: shownReply(text)})
}

// Annotate records a Log event that the program did not write, such as a mark of coverage. It does not
// count toward [MaxLogLines], so a full console cannot drop it.
func (p *Program) Annotate(level, text string) {
	p.report(trace.Event{Kind: trace.Log, What: level, Detail: shownReply(text)})
}

// Fail records a failure of the given kind, such as [trace.FailException].
func (p *Program) Fail(kind, detail string) {
	p.w.programs.failed = true
	p.report(trace.Event{Kind: trace.Failure, What: kind, Detail: shownReply(detail)})
}

// Exit records the end of the process.
func (p *Program) Exit() {
	for p.depth > 0 {
		innermost := p.open[len(p.open)-1]
		p.InTask(innermost.task).Leave(trace.WhyExited)
	}
	p.lock.Exit()
	p.exited = true

	gaveUp := !p.HasTraffic() && (p.entries == 0 || p.lock.Refused())
	if gaveUp {
		p.Phase(trace.PhaseGaveUp, 0)
	} else {
		p.Phase(trace.PhaseDone, 0)
	}
}

// report emits an event and lets any fault that it triggers take effect.
func (p *Program) report(e trace.Event) {
	p.worker.report(e)
	p.yield()
}

// yield lets the world apply triggered faults, or end a run that has reached a limit.
func (p *Program) yield() {
	p.worker.steps = 0 // the event limit ends a program that never waits
	p.env.park(parkStep)
}
