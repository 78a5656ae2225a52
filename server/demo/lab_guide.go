package demo

import (
	"slices"

	"lockstep/server/internal/livepage"
	"lockstep/sim/trace"
)

// The steps at which a demo can have an outcome.
const (
	doneStep        = "done"
	noQuorumStep    = "no-quorum"
	noSentinelsStep = "no-sentinels"
	reviveStep      = "revive"
)

// unavailable reports whether the guide suggests a step because no server can grant the lock.
func (l *Lab) unavailable(step string) bool {
	if l.pair == nil {
		return step == noQuorumStep
	}
	primary := firstPrimary
	if l.node(firstReplica).Promoted > l.node(firstPrimary).Promoted {
		primary = firstReplica
	}
	return (step == noSentinelsStep || step == reviveStep) && !l.can(verbPause, primary)()
}

// situation is what a guide knows. It holds no position in a script, so the advice stays true
// whatever the presenter has done.
type situation struct {
	controls []livepage.Control
	holder   string // the client that acquired the lock last
	answered bool   // the event that the demo is about has happened
	written  bool   // a client has changed the resource
	expired  bool   // no node has a key
	longWait bool   // a key is far from expiring
}

func (l *Lab) situation() situation {
	controls := l.controls()
	l.mu.Lock()
	defer l.mu.Unlock()
	left := l.untilExpiry()
	return situation{
		controls: controls, holder: l.holder, answered: l.answer >= 0 || l.settled, written: l.state.Resources[0].Version > 0,
		expired: left == 0, longWait: left > minManualTTL,
	}
}

func (s situation) can(verb, target string) bool {
	return slices.Contains(s.controls, livepage.Control{Verb: verb, Target: target})
}

func (s situation) works(client string) bool { return s.can(verbWrite, client) }
func (s situation) paused(id string) bool    { return s.can(verbResume, id) }

// stopped returns those of the servers that are down or paused.
func (s situation) stopped(servers ...string) []string {
	return slices.DeleteFunc(slices.Clone(servers), func(id string) bool { return s.can(verbPause, id) })
}

// revive returns a step that restarts or resumes a server.
func (s situation) revive(name, server string) labStep {
	if s.paused(server) {
		return labStep{name, verbResume, server, nil}
	}
	return labStep{name, verbRestart, server, nil}
}

// suggest returns the name of the step that brings the demo closer to its conclusion, and the
// control that performs it, or nil if the presenter has to wait.
func (l *Lab) suggest() (string, *livepage.Control) {
	s := l.situation()
	for _, c := range l.clients {
		if id := c.id(); !s.can(verbAcquire, id) && !s.works(id) && !s.paused(id) {
			return "busy", nil
		}
	}
	return l.offer(l.guide(s))
}

func redlockGuide(s situation) labStep {
	stopped := s.stopped(redlockNodes...)
	paused := slices.IndexFunc(stopped, s.paused)
	switch {
	case s.paused("B"):
		return labStep{"resume-client", verbResume, "B", nil}
	case s.works("B"):
		return labStep{secondWritesStep, verbWrite, "B", nil}
	case s.paused("A") && s.holder == "B":
		return labStep{"resume", verbResume, "A", nil}
	case s.answered && s.paused("A"):
		return labStep{"resume-client", verbResume, "A", nil}
	case s.answered && s.works("A"):
		return labStep{"holder-writes", verbWrite, "A", nil}
	case s.works("A"):
		return labStep{"pause", verbPauseWrite, "A", nil}
	case s.answered:
		return labStep{name: doneStep}
	case len(stopped) > 2:
		return s.revive(noQuorumStep, stopped[0])
	case s.longWait && paused >= 0:
		return s.revive(reviveStep, stopped[paused])
	case s.longWait:
		return labStep{name: "skip", verb: verbSkip}
	case s.paused("A") && s.expired:
		return labStep{"expired", verbAcquire, "B", nil}
	case s.paused("A"):
		return labStep{name: "expiry"}
	case s.holder != "":
		return labStep{"reacquire", verbAcquire, "A", nil}
	case len(stopped) == 0:
		return labStep{"kill-node", verbKill, "n5", nil}
	}
	return labStep{firstStep, verbAcquire, "A", nil}
}

func (p *replicaPair) guide(s situation) labStep {
	first, second := p.clientIDs()
	var sentinels []string
	for _, sentinel := range p.watcher.sentinels {
		sentinels = append(sentinels, string(sentinel.name))
	}
	replica, silent := p.lab.node(firstReplica), s.stopped(sentinels...)
	promoted, primaryStopped := replica.Role == trace.RolePrimary, !s.can(verbPause, firstPrimary)
	ownedByFirst := func(k trace.HeldKey) bool { return k.Owner == first }
	switch {
	case s.paused(second):
		return labStep{"resume-client", verbResume, second, nil}
	case s.works(second):
		return labStep{secondWritesStep, verbWrite, second, nil}
	case s.answered && s.paused(first):
		return labStep{"resume-client", verbResume, first, nil}
	case s.answered && s.works(first) && !promoted:
		return labStep{"holder-writes", verbWrite, first, nil}
	case s.answered && s.works(first):
		return labStep{firstWritesStep, verbWrite, first, nil}
	case s.answered, promoted && s.can(verbAcquire, first):
		return labStep{name: doneStep}
	case !promoted && primaryStopped && replica.Down: // an empty replica has to sync before it can be promoted
		return s.revive(reviveStep, firstPrimary)
	case !s.can(verbPause, firstReplica):
		return s.revive(reviveStep, firstReplica)
	case 2*len(silent) >= len(sentinels) && !promoted, len(silent) == len(sentinels):
		return s.revive(noSentinelsStep, silent[0])
	case promoted || primaryStopped:
		return labStep{promotionStep, verbAcquire, second, func() bool { return promoted && p.switched.Load() }}
	case !s.can(verbAcquire, first) && !slices.ContainsFunc(p.lab.node(firstPrimary).Keys, ownedByFirst):
		return labStep{"expired", verbAcquire, second, nil}
	case !s.can(verbAcquire, first):
		return labStep{killPrimaryStep, verbKill, firstPrimary, func() bool { return !p.linked || len(replica.Keys) > 0 }}
	case !p.linked && s.can(verbBlock, firstReplica):
		return labStep{blockStep, verbBlock, firstReplica, nil}
	}
	return labStep{firstStep, verbAcquire, first, nil}
}
