package demo

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"lockstep/server/internal/course/livedemo"
	"lockstep/server/internal/livepage"
	"lockstep/server/live"
	"lockstep/sim/trace"
)

// The actions (verbs) that a lab's controls can perform.
const (
	verbKill       = livepage.VerbKill
	verbPause      = "pause"
	verbResume     = "resume"
	verbRestart    = livepage.VerbRestart
	verbBlock      = livepage.VerbBlock
	verbUnblock    = livepage.VerbUnblock
	verbAcquire    = "acquire"
	verbWrite      = "write"
	verbPauseWrite = "pause-write"
	verbFailOver   = "fail-over" // its target is a sentinel
	verbSkip       = "skip"      // has no target
)

// nodeTimeout replaces the scenario's node timeout, which is too short for a busy machine.
const nodeTimeout = trace.Second

// Lab is a demo that a presenter controls: real Redis processes, clients that wait for
// instructions, and a guide to the next step. It can act only on the processes it started.
type Lab struct {
	ctx     context.Context
	cancel  context.CancelFunc
	kind    livepage.Kind
	change  livedemo.Change
	feed    *livepage.Feed
	session *live.Session
	servers []*labServer
	clients []labClient
	key     string // the lock
	polling sync.WaitGroup
	pair    *replicaPair // nil for independent nodes
	disks   []*disk      // of independent nodes

	prediction prediction
	guide      func(situation) labStep // the step to suggest to a presenter
	script     []labStep               // the steps that remain of a run without a presenter; if nil, it follows the guide

	// A short TTL leaves no time to talk while a client holds the lock. If autoDelay is set,
	// the steps that need the lock run automatically after that delay.
	autoDelay time.Duration

	operating sync.Mutex // serializes controls, the recording of observations, and Close

	mu          sync.Mutex // guards the fields below; never held while calling the session
	state       trace.State
	paused      map[string]bool
	tokens      map[string]string // by client, the token of its last attempt
	primary     string            // the node that the sentinels promoted last, or ""
	progress    progress
	unskipped   map[string]bool // by node, whether it refused the last skip
	revisions   map[string]int  // by server, the number of events that make an earlier reading outdated
	settled     bool            // two clients have held the lock, or a key from outside has kept one out
	playing     bool            // [Lab.Play] performs the steps, and lets every client finish
	unconfirmed bool            // WAIT has failed on the first primary, and no client has tried its successor
	holder      string          // the client that acquired the lock last
	offScript   bool            // the prediction's premise did not hold
	answer      int             // the correct option of the prediction; -1 until it is known
}

// labClient is a client that a lab can instruct.
type labClient interface {
	id() string
	// verbs returns the instructions that the client accepts now. The caller holds Lab.mu.
	verbs() []string
	// instruct delivers a verb and reports whether the client accepted it.
	instruct(verb string) bool
}

// labStep is one step of a script. Its text is the phrase livepage.step.NAME.
type labStep struct {
	name, verb, target string
	ready              func() bool // an optional precondition
	impasse            *livepage.Impasse
}

func act(name, verb, target string) labStep { return labStep{name: name, verb: verb, target: target} }

func (s labStep) when(ready func() bool) labStep {
	s.ready = ready
	return s
}

func (s labStep) control() livepage.Control { return livepage.Control{Verb: s.verb, Target: s.target} }

func newLab(ctx context.Context, kind livepage.Kind) *Lab {
	l := &Lab{kind: kind, feed: livepage.NewFeed(), paused: make(map[string]bool), revisions: make(map[string]int), tokens: make(map[string]string), answer: -1}
	l.feed.Real = true
	l.ctx, l.cancel = context.WithCancel(ctx)
	return l
}

// connect opens the session. Once the lab is closing, only the End event is passed on.
func (l *Lab) connect(config live.Config, onEvent func(*trace.Event)) (err error) {
	config.Tell = func(e *trace.Event) {
		if l.ctx.Err() == nil || e.Kind == trace.End {
			l.record(e)
			onEvent(e)
		}
	}
	for i := range config.Clients {
		config.Clients[i].Lock.NodeTimeout = nodeTimeout
	}
	l.key = config.Clients[0].Lock.Key
	l.session, err = live.Open(l.ctx, config)
	return err
}

// Source returns the lab's events and controls for a live room.
func (l *Lab) Source() livepage.Source {
	source := livepage.Source{Feed: l.feed, Kind: l.kind, Change: l.change, Controls: l.controls, Do: l.do, Next: l.suggest, Outcome: l.outcome}
	source.Impasse = func() *livepage.Impasse { return l.next().impasse }
	if l.prediction.id != "" {
		source.Prediction = &livepage.Prediction{ID: l.prediction.id, Answer: l.rightAnswer}
	}
	source.Version = l.session.Version()
	source.PID = func(id string) int { return l.server(id).process.Load().PID() }
	for _, s := range l.servers {
		source.Servers = append(source.Servers, livepage.Server{ID: s.id, Addr: s.addr})
	}
	return source
}

// rightAnswer returns the correct option of the prediction, or -1.
func (l *Lab) rightAnswer() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.offScript {
		return -1
	}
	return l.answer
}

// outcome returns the verdict while the demo is finished, or cannot go on.
func (l *Lab) outcome() string {
	if step := l.next(); step.name == doneStep || l.unavailable(step) {
		return l.session.Outcome()
	}
	return ""
}

func (l *Lab) idle() bool {
	return !slices.ContainsFunc(l.clients, func(c labClient) bool { return !l.can(verbAcquire, c.id())() })
}

func (l *Lab) controls() []livepage.Control {
	var controls []livepage.Control
	add := func(target string, verbs ...string) {
		for _, verb := range verbs {
			controls = append(controls, livepage.Control{Verb: verb, Target: target})
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, s := range l.servers {
		switch {
		case l.state.Node(trace.NodeID(s.id)).Down:
			add(s.id, verbRestart)
		case s.foreign.Load():
		case s.blocked.Load():
			add(s.id, verbKill)
		case l.paused[s.id]:
			add(s.id, verbKill, verbResume)
		default:
			add(s.id, verbKill, verbPause)
			if l.canFailOver(s) {
				add(s.id, verbFailOver)
			}
		}
	}
	switch {
	case l.pair == nil || l.pair.direct.Load():
	case l.state.Link(firstPrimary, firstReplica).Cut:
		add(firstReplica, verbUnblock)
	default:
		add(firstReplica, verbBlock)
	}
	for _, c := range l.clients {
		add(c.id(), c.verbs()...)
	}
	if l.canSkip() {
		add("", verbSkip)
	}
	return controls
}

// offer returns a step's name and, if the step is possible now, its control.
func (l *Lab) offer(step labStep) (string, *livepage.Control) {
	control := step.control()
	if !slices.Contains(l.controls(), control) || step.ready != nil && !step.ready() {
		return step.name, nil
	}
	return step.name, &control
}

func (l *Lab) do(c livepage.Control) error {
	l.operating.Lock()
	defer l.operating.Unlock()
	for _, s := range l.servers {
		l.refresh(s)
	}
	unavailable := fmt.Errorf("%q is %w for %q now", c.Verb, livepage.ErrUnavailable, c.Target)
	if l.ctx.Err() != nil || !slices.Contains(l.controls(), c) {
		return unavailable
	}
	if c.Verb == verbSkip {
		l.skip()
		return nil
	}
	for _, client := range l.clients {
		if client.id() == c.Target && !client.instruct(c.Verb) {
			return unavailable
		}
	}
	for _, s := range l.servers {
		if s.id == c.Target {
			if err := l.operate(s, c.Verb); err != nil {
				return fmt.Errorf("%s %s: %w", c.Verb, c.Target, err)
			}
		}
	}
	if c.Verb == verbAcquire && l.autoDelay > 0 {
		time.AfterFunc(l.autoDelay, func() {
			if _, next := l.suggest(); next != nil && next.Target == c.Target && (next.Verb == verbWrite || next.Verb == verbPauseWrite) {
				l.do(*next) // fails only if the presenter has already performed the step
			}
		})
	}
	return nil
}

// can returns a precondition that holds while a control is available.
func (l *Lab) can(verb, target string) func() bool {
	return func() bool { return slices.Contains(l.controls(), livepage.Control{Verb: verb, Target: target}) }
}

// Close kills every process that the lab started and returns the verdict.
func (l *Lab) Close() (verdict string) {
	l.cancel()
	l.operating.Lock()
	for _, s := range l.servers {
		s.process.Load().Kill()
		s.conn.Load().Close()
	}
	l.operating.Unlock()
	l.polling.Wait()
	removeDisks(l.disks)
	if l.pair != nil {
		l.pair.close()
	}
	if l.session == nil {
		return ""
	}
	l.session.Interrupt()
	l.session.Wait()
	return l.session.Close().Verdict
}
