package story

import (
	"slices"

	"lockstep/server/live/livepage"
	"lockstep/server/live/redislog"
	"lockstep/sim/analysis/livereading"
	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
)

// stockKind is the [trace.ResourceInfo.Kind] of a stock.
const stockKind = "stock"

// A stepKind tells apart the steps that a later event can continue.
type stepKind int

const (
	otherStep    stepKind = iota
	failoverStep          // someone requests a failover
	resumeStep            // a client resumes, and then writes
	writeStep             // one client writes, or both do
)

type step struct {
	kind    stepKind
	heading string
	rows    []*row
	acting  []string // the clients that keep the step open
}

type row struct {
	who, action, result string
	gloss, mark         string
	briefOnly           bool // it repeats the heading
}

// A plot sorts a session's events and log entries into steps.
type plot struct {
	say     phrase.Catalog
	servers []livepage.Server
	start   trace.Event
	steps   []*step

	state   trace.State // after the current event
	turns   map[string]*turn
	expired []string // the nodes whose key has expired, while others still have it

	promoted       bool // the sentinels have promoted a replica
	keyChanged     bool // from outside the demo
	lostInFailover bool // two clients hold the lock after a promotion, and nothing else changed the key
}

func newPlot(say phrase.Catalog, servers []livepage.Server, events []trace.Event, log []redislog.Entry) *plot {
	p := &plot{say: say, servers: servers, start: events[0], turns: make(map[string]*turn)}
	for i := range events {
		e := &events[i]
		p.state.Apply(e)
		if p.state.Client(trace.ClientID(e.Who)) != nil {
			p.addClientEvent(e)
		} else {
			p.addServerEvent(e)
		}

		for len(log) > 0 && log[0].Position <= e.Seq+1 {
			p.addEntry(log[0])
			log = log[1:]
		}
	}
	return p
}

// closedSteps returns the steps before the first open one.
func (p *plot) closedSteps() []*step {
	if i := slices.IndexFunc(p.steps, func(s *step) bool { return len(s.acting) > 0 }); i >= 0 {
		return p.steps[:i]
	}
	return p.steps
}

// begin adds a step, whose heading is a phrase.
func (p *plot) begin(kind stepKind, key string, args ...string) *step {
	s := &step{kind: kind, heading: p.say.Say(key, args...)}
	p.steps = append(p.steps, s)
	return s
}

// lastIs reports whether the latest step is of a kind.
func (p *plot) lastIs(kind stepKind) bool { return len(p.steps) > 0 && p.last().kind == kind }

// last returns the latest step. If the servers report something before any step, it begins one for that.
func (p *plot) last() *step {
	if len(p.steps) == 0 {
		p.begin(otherStep, "demo.story.step.reports")
	}
	return p.steps[len(p.steps)-1]
}

func (s *step) add(r row) *row {
	s.rows = append(s.rows, &r)
	return &r
}

func (p *plot) addServerEvent(e *trace.Event) {
	switch {
	case e.Kind == trace.Fault:
		p.addFault(e)
	case e.Kind == trace.Heal:
		p.addRecovery(e)
	case e.Kind == trace.Expire:
		p.addExpiry(e)
	case e.Kind == trace.Promote && e.Who != trace.Operator:
		p.promoted = true
	case livereading.KindOf(e).ChangesKey():
		p.keyChanged = true
		change := p.say.Say("beat."+livereading.Phrase(e), "who", e.Who, "detail", e.Detail)
		p.begin(otherStep, "demo.story.step.outside", "change", change)
	}
}

func (p *plot) addFault(e *trace.Event) {
	switch e.What {
	case trace.WhatPartition:
		primary, replica := p.servers[0].ID, p.servers[1].ID
		s := p.begin(otherStep, "demo.story.step.block", "primary", primary, "replica", replica)
		s.add(row{who: primary + "→" + replica, action: p.say.Say("demo.story.blocked"), briefOnly: true})
	case trace.WhatCrash:
		p.begin(otherStep, p.crashHeading(e), "node", e.Who)
	case trace.WhatPause:
		p.begin(otherStep, "demo.story.step.silent", "node", e.Who)
	case trace.WhatFailover:
		p.beginFailover()
	}
}

func (p *plot) crashHeading(e *trace.Event) string {
	switch {
	case e.By == trace.Operator:
		return "demo.story.step.exit"
	case p.state.Node(trace.NodeID(e.Who)).Role == trace.RolePrimary:
		return "demo.story.step.kill-primary"
	}
	return "demo.story.step.kill"
}

// beginFailover begins the step of a requested failover. The request and its event come in either order.
func (p *plot) beginFailover() {
	if !p.lastIs(failoverStep) {
		p.begin(failoverStep, "demo.story.step.fail-over")
	}
}

func (p *plot) addRecovery(e *trace.Event) {
	switch {
	case e.What == trace.WhatPause:
		p.begin(otherStep, "demo.story.step.answers", "node", e.Who)
	case e.What == trace.WhatRestart && e.By == trace.Operator:
		p.begin(otherStep, "demo.story.step.foreign", "node", e.Who)
	case e.What == trace.WhatRestart:
		p.begin(otherStep, "demo.story.step.restart", "node", e.Who)
	}
}

// addExpiry adds one row for all nodes, once the last of them has lost the key.
func (p *plot) addExpiry(e *trace.Event) {
	p.expired = append(p.expired, string(e.Node))
	hasKey := func(n trace.NodeState) bool { return !n.Down && n.Key(e.Key) != nil }
	if slices.ContainsFunc(p.state.Nodes, hasKey) {
		return
	}

	slices.Sort(p.expired)
	nodes := redislog.Entry{Servers: slices.Compact(p.expired)}
	p.last().add(row{who: nodes.Who(), action: p.say.Say("demo.story.expires", "key", e.Key), mark: p.markLoss()})
	p.expired = nil
}
