package demo

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/observation"
	"lockstep/server/internal/course/livedemo"
	"lockstep/server/internal/livepage"
	"lockstep/sim/trace"
)

// The steps at which a demo can have an outcome.
const (
	doneStep        = "done"
	impasseStep     = "impasse"
	noQuorumStep    = "no-quorum"
	noSentinelsStep = "no-sentinels"
	reviveStep      = "revive"
)

// unavailable reports whether the guide suggests a step because no server can grant the lock.
func (l *Lab) unavailable(step labStep) bool {
	if step.impasse != nil || l.pair == nil {
		return step.impasse != nil || step.name == noQuorumStep
	}
	return (step.name == noSentinelsStep || step.name == reviveStep) && !l.situation().runs(cmp.Or(l.elected(), firstPrimary))
}

// situation is what a guide knows. It holds no position in a script, so the advice stays true
// whatever the presenter has done.
type situation struct {
	controls    []livepage.Control
	halted      []string // the servers that are down or silent
	unreadable  []string // those that answer with an error
	progress    progress
	holder      string // the client that acquired the lock last
	answered    bool   // the event that the demo is about has happened, and the servers still bear it out
	unconfirmed bool   // see [Lab.unconfirmed]
	written     bool   // a client has changed the resource
	expired     bool   // no key has any TTL left
	persistent  bool   // a key may outlast that wait
	nodeFailed  bool   // the lab has killed or paused a node since the lock was last acquired
	longWait    bool   // a key is far from expiring
	mayEndEarly bool   // a presenter has a picture, and no outside change to the key needs a write to be judged
}

func (l *Lab) situation() situation {
	controls := l.controls()
	l.mu.Lock()
	defer l.mu.Unlock()
	left := l.untilExpiry()
	s := situation{
		controls: controls, holder: l.holder, answered: l.answer >= 0 || l.settled, written: l.state.Resources[0].Version > 0,
		expired: left == 0, longWait: left > minManualTTL, progress: l.progress, unconfirmed: l.unconfirmed,
	}
	last := l.state.Latest(func(e *trace.Event) bool {
		return e.Kind == trace.Hold || (e.Kind == trace.Fault && e.By != trace.Operator && slices.Contains(redlockNodes, e.Who))
	})
	s.mayEndEarly = !l.playing && l.state.Latest(func(e *trace.Event) bool { return observation.KindOf(e).ChangesKey() }) == nil
	s.nodeFailed = last != nil && last.Kind == trace.Fault
	for i := range l.state.Nodes {
		n := &l.state.Nodes[i]
		if id := string(n.ID); n.Down || l.paused[id] {
			s.halted = append(s.halted, id)
		} else if observation.Current(&l.state, n.ID, observation.Unreadable) != nil {
			s.unreadable = append(s.unreadable, id)
		}
		s.persistent = s.persistent || l.unskipped[string(n.ID)] || slices.ContainsFunc(n.Keys, func(k trace.HeldKey) bool { return k.Stays })
	}
	// A refusal says nothing about a lock that has lost its quorum since.
	if first := l.clients[0].id(); s.holder == first && !s.can(verbAcquire, first) && s.progress.gaveUp == "" {
		s.answered = s.answered && l.hasQuorum(first, s)
	}
	return s
}

// hasQuorum reports whether a client's key is on enough running nodes to keep a rival out. The
// caller holds l.mu.
func (l *Lab) hasQuorum(client string, s situation) bool {
	voters, keys := redlockNodes, 0
	if l.pair != nil {
		voters = []string{cmp.Or(l.primary, firstPrimary)}
	}
	for _, id := range voters {
		n := l.state.Node(trace.NodeID(id))
		if k := n.Key(l.key); k != nil && s.runs(id) && k.Value == l.tokens[client] && (k.Stays || n.Left(k, l.feed.Now()) > 0) {
			keys++
		}
	}
	return 2*keys > len(voters)
}

func (s situation) can(verb, target string) bool {
	return slices.Contains(s.controls, livepage.Control{Verb: verb, Target: target})
}

func (s situation) works(client string) bool { return s.can(verbWrite, client) }
func (s situation) paused(id string) bool    { return s.can(verbResume, id) }
func (s situation) runs(server string) bool  { return !slices.Contains(s.halted, server) }

// keptOut reports whether the demo has shown that the first client's lock kept its rival out. It then
// ends with that client's key in the picture.
func (s situation) keptOut(first string) bool {
	return s.mayEndEarly && s.answered && s.works(first) && s.holder == first && !s.written
}

// finished reports whether the resource has been written, and both clients are idle. Such a run has
// a result, whichever steps led to it.
func (s situation) finished(first, second string) bool {
	return s.written && s.can(verbAcquire, first) && s.can(verbAcquire, second)
}

func (s situation) readable(server string) bool {
	return s.runs(server) && !slices.Contains(s.unreadable, server)
}

// first returns the first server that matches, or "".
func (s situation) first(servers []string, match func(string) bool) string {
	if i := slices.IndexFunc(servers, match); i >= 0 {
		return servers[i]
	}
	return ""
}

// stopped returns those of the servers that are down or paused.
func (s situation) stopped(servers ...string) []string {
	return slices.DeleteFunc(slices.Clone(servers), s.runs)
}

// revive returns a step that restarts or resumes one of the servers, if the lab can.
func (s situation) revive(name string, servers ...string) labStep {
	server := cmp.Or(s.first(servers, func(id string) bool { return s.paused(id) || s.can(verbRestart, id) }), servers[0])
	if s.paused(server) {
		return act(name, verbResume, server)
	}
	return act(name, verbRestart, server)
}

// kill returns a step that kills the preferred node, or another if the lab did not start that one.
func (s situation) kill(name, preferred string) labStep {
	killable := func(id string) bool { return s.can(verbKill, id) }
	return act(name, verbKill, cmp.Or(s.first(append([]string{preferred}, redlockNodes...), killable), preferred))
}

// next returns the step that brings the demo closer to its conclusion.
func (l *Lab) next() labStep {
	failingOver := func() bool { return l.pair != nil && l.pair.failingOver.Load() }
	wasFailingOver, s := failingOver(), l.situation()
	if wasFailingOver || failingOver() {
		return labStep{name: livepage.StepBusy}
	}
	for _, c := range l.clients {
		if id := c.id(); !s.can(verbAcquire, id) && !s.works(id) && !s.paused(id) {
			return labStep{name: livepage.StepBusy}
		}
	}
	return l.check(l.guide(s), s)
}

// suggest returns the name of the next step, and the control that performs it, or nil if the
// presenter has to wait.
func (l *Lab) suggest() (string, *livepage.Control) { return l.offer(l.next()) }

func redlockGuide(s situation) labStep {
	stopped := s.stopped(redlockNodes...)
	silent := s.first(stopped, func(id string) bool { return !s.can(verbRestart, id) })
	switch {
	case s.paused("B"):
		return act("resume-client", verbResume, "B")
	case s.works("B"):
		return act(secondWritesStep, verbWrite, "B")
	case s.paused("A") && s.holder == "B":
		return act("resume", verbResume, "A")
	case s.answered && s.paused("A"):
		return act("resume-client", verbResume, "A")
	case s.answered && s.works("A"):
		return act("holder-writes", verbWrite, "A")
	case s.works("A"):
		return act("pause", verbPauseWrite, "A")
	case s.answered, s.finished("A", "B"):
		return labStep{name: doneStep}
	case len(stopped) > 2:
		return s.revive(noQuorumStep, stopped...)
	case s.longWait && silent != "":
		return s.revive(reviveStep, silent)
	case s.longWait:
		return labStep{name: "skip", verb: verbSkip}
	case s.paused("A") && s.expired && s.persistent:
		return act("rival", verbAcquire, "B")
	case s.paused("A") && s.expired:
		return act("expired", verbAcquire, "B")
	case s.paused("A"):
		return labStep{name: "expiry"}
	case s.holder != "":
		return act("reacquire", verbAcquire, "A")
	case len(stopped) == 0:
		return s.kill("kill-node", "n5")
	}
	return act(firstStep, verbAcquire, "A")
}

func (p *replicaPair) guide(s situation) labStep {
	first, second := p.clientIDs()
	l, sentinels := p.lab, p.watcher.ids()
	primary, replica, silent := cmp.Or(l.elected(), firstPrimary), firstReplica, s.stopped(sentinels...)
	promoted, promotion := l.elected() != "", act(promotionStep, verbAcquire, second).when(p.switched)
	linked := p.linked || p.restored.Load()
	copied := func() bool { return !linked || len(l.node(replica).Keys) > 0 || !p.replicates() }
	misdirected := p.checkPrimary(s, primary)
	ownedByFirst := func(k trace.HeldKey) bool { return k.Owner == first }
	switch {
	case s.paused(second):
		return act("resume-client", verbResume, second)
	case s.works(second):
		return act(secondWritesStep, verbWrite, second)
	case s.answered && s.paused(first):
		return act("resume-client", verbResume, first)
	case s.keptOut(first):
		return labStep{name: doneStep}
	case s.answered && s.works(first) && !promoted:
		return act("holder-writes", verbWrite, first)
	case s.answered && s.works(first):
		return act(firstWritesStep, verbWrite, first)
	case s.answered, s.finished(first, second) && s.runs(primary), promoted && s.can(verbAcquire, first) && !s.unconfirmed:
		return labStep{name: doneStep}
	case misdirected.impasse != nil:
		return misdirected
	case promoted && !s.runs(primary), !promoted && !s.runs(primary) && l.node(replica).Down: // an empty replica has to sync first
		return s.revive(reviveStep, primary)
	case !promoted && !s.runs(replica):
		return s.revive(reviveStep, replica)
	case 2*len(silent) >= len(sentinels) && !promoted, len(silent) == len(sentinels):
		return s.revive(noSentinelsStep, silent...)
	case promoted:
		return promotion
	case !s.runs(primary):
		return p.awaitFailover(s, promotion, primary, replica)
	case l.change == livedemo.Planned:
		return act(failOverStep, verbFailOver, cmp.Or(s.first(sentinels, s.readable), sentinels[0]))
	case s.unconfirmed:
		return act(killUnconfirmedStep, verbKill, primary)
	case !s.can(verbAcquire, first) && !slices.ContainsFunc(l.node(primary).Keys, ownedByFirst):
		return act("expired", verbAcquire, second)
	case !s.can(verbAcquire, first):
		return act(killPrimaryStep, verbKill, primary).when(copied)
	case !linked && s.can(verbBlock, firstReplica):
		return act(blockStep, verbBlock, firstReplica)
	}
	return act(firstStep, verbAcquire, first)
}

// replicates reports whether the first primary's writes reach its replica, as far as the lab can see.
func (p *replicaPair) replicates() bool {
	l := p.lab
	return l.isReadable(firstReplica) && l.primaryOf(firstReplica) == firstPrimary &&
		l.current(firstReplica, observation.LinkDown) == nil && !l.can(verbUnblock, firstReplica)()
}
