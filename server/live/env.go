package live

import (
	"crypto/rand"
	"encoding/hex"
	"path"
	"runtime"
	"strconv"
	"sync"
	"time"

	"lockstep/sim/lock"
	"lockstep/sim/trace"
)

// env implements [lock.Env] for one activity. Lock code runs with the process's runMu
// held, and blocking calls release it.
type env struct{ a *activity }

var _ lock.Env = (*env)(nil)

// recordCallSite saves the line of lock code that called the current Env method, skipping
// depth wrapper frames. Walking the stack is expensive, so it does nothing without a
// listener.
func (e *env) recordCallSite(depth int) {
	var pc [1]uintptr
	if e.a.p.s.rec.listener != nil && runtime.Callers(3+depth, pc[:]) == 1 {
		e.a.site = callSiteAt(pc[0])
	}
}

func (e *env) Now() trace.Local { return e.a.clock() }

// Interrupted implements [lock.Interruptible].
func (e *env) Interrupted() bool { return e.a.p.s.isInterrupted() }

// WatchConnection tells a lock when its connection to a node has closed, so that it asks Sentinel
// before it reconnects.
func (e *env) WatchConnection(id trace.NodeID) (closed func() bool) {
	p := e.a.p.s.nodes.byID(id).pipeFor(e.a.p)
	before := p.disconnects.Load()
	return func() bool { return p.disconnects.Load() != before }
}

func (e *env) Wall() trace.Local {
	return e.a.p.s.rec.wall()
}

// minRetryDelay overrides shorter retry delays, so that a client never busy-loops against
// real servers.
const minRetryDelay = 10 * trace.Millisecond

// Sleep returns early when the session is interrupted: a working client finishes
// immediately, and a waiting client gives up.
func (e *env) Sleep(ph lock.Phase, d trace.Duration) {
	e.recordCallSite(0)
	a := e.a
	d = max(d, 0)
	if ph == lock.Wait {
		d = max(d, minRetryDelay) // some libraries retry immediately and forever
	}
	a.report(&trace.Event{Kind: trace.Phase, Phase: string(ph), Lasts: d})
	waits := ph == lock.Wait || ph == lock.Undecided
	var cancel <-chan struct{}
	if a.name == "" && (waits || ph == lock.Work) {
		cancel = a.p.s.interrupted
	}
	a.sleep(d, cancel)
	if waits && a.p.s.isInterrupted() {
		a.report(&trace.Event{Kind: trace.Phase, Phase: string(lock.GaveUp)})
		panic(killed{})
	}
}

func (e *env) Ask(q lock.Question) []lock.Reply {
	e.recordCallSite(q.CallDepth)
	if e.a.p.s.isResource(q.Nodes) {
		return e.a.callResource(q)
	}
	return e.a.broadcast(q)
}

func (e *env) Token() string {
	var b [8]byte
	rand.Read(b[:])
	return hex.EncodeToString(b[:])
}

func (e *env) Random(occasion string, limit trace.Duration) trace.Duration {
	if limit <= 0 {
		return 0
	}
	return trace.Duration(e.a.p.s.random.Choose(occasion+" "+e.a.attemptName(), uint64(limit)+1))
}

func (e *env) Attempt() {
	e.a.attempt++
	e.a.steps = e.a.steps[:0]
}

func (e *env) Phase(ph lock.Phase) {
	e.recordCallSite(0)
	e.a.report(&trace.Event{Kind: trace.Phase, Phase: string(ph)})
}

func (e *env) Report(ev trace.Event) {
	e.recordCallSite(0)
	e.a.report(&ev)
}

func (e *env) Go(name string, f func(lock.Env)) lock.Task {
	return &task{e.a.p.spawn(name, f)}
}

// task implements [lock.Task]. Stop is called by lock code, so runMu is held.
type task struct{ a *activity }

func (t *task) Stop() { t.a.kill() }

// report emits an event on behalf of the activity.
func (a *activity) report(ev *trace.Event) {
	r := &a.p.s.rec
	r.Lock()
	defer r.Unlock()
	at := r.now()
	e := r.copyEvent(ev, at)
	e.Who, e.Activity, e.Attempt = string(a.p.client.ID), a.name, a.attempt
	e.At, e.File, e.Line = a.reading(at), a.site.file, a.site.line
	if a.p.client.Lock.Clock == lock.WallClock && e.Until != 0 && e.Until != trace.Forever {
		e.Until = e.Until.Add(-r.epoch())
	}
	r.publish(e)
}

// reading returns the value, at the given time, of the clock that the client's lock uses.
func (a *activity) reading(at trace.Time) trace.Reading {
	r := &a.p.s.rec
	if a.p.client.Lock.Clock == lock.WallClock {
		return trace.ReadAt(r.wall().Add(-r.epoch()))
	}
	return trace.ReadAt(trace.Local(at))
}

func (a *activity) clock() trace.Local { return trace.Local(a.p.s.rec.now()) }

// fullName returns the name used in messages and random choices, such as A or A.watchdog.
func (a *activity) fullName() string {
	if a.name == "" {
		return string(a.p.client.ID)
	}
	return string(a.p.client.ID) + "." + a.name
}

// attemptName identifies the activity's current attempt.
func (a *activity) attemptName() string { return a.fullName() + "/" + strconv.Itoa(a.attempt) }

// callSite is the position of an Env call in a lock's source.
type callSite struct {
	file string
	line int
}

// callSites caches positions by program counter. Lookups are slow and there are few call
// sites.
var callSites sync.Map

func callSiteAt(pc uintptr) callSite {
	if s, ok := callSites.Load(pc); ok {
		return s.(callSite)
	}
	f, _ := runtime.CallersFrames([]uintptr{pc}).Next()
	s := callSite{path.Base(f.File), f.Line}
	callSites.Store(pc, s)
	return s
}

// toDuration converts d to a time.Duration, saturating at its maximum of about 292 years.
func toDuration(d trace.Duration) time.Duration {
	const limit = trace.Duration(1<<63-1) / 1000
	return time.Duration(min(d, limit)) * time.Microsecond
}
