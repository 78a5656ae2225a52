package explore

import (
	"slices"

	"lockstep/server/internal/checking/faultsweep"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

const (
	// maxGaps limits both the number of gaps taken from one trace and the number that one search
	// tests.
	maxGaps = 16

	// maxRefinements is how many times a plan with a fault in a gap is refined. The first refinement
	// starts a rival during the fault, and the second ends the fault while that rival holds the
	// lock.
	maxRefinements = 2
)

// A gap is the interval between a node's reply and the client's next command that changes a key.
// What the client learned from the reply may be false by the time the command arrives. For example,
// a lock can expire between the GET that checks its token and the DEL that releases it.
type gap struct {
	client         string
	command        callSite
	reply, request faultsweep.Message
	acrossWork     bool // the client entered or left the critical section in between
}

// callSite identifies a command regardless of its sender, node and token.
type callSite struct {
	name, subject string // the subject is a key or a script
	line          int
}

// findGaps returns the first gap before each distinct command.
func findGaps(events []trace.Event) (gaps []gap) {
	sites := faultsweep.Sites(events)
	for i := 0; i < len(sites) && len(gaps) < maxGaps; i++ {
		s := &sites[i]
		g := gap{client: s.Client, command: callSite{s.Name, s.Subject, s.Line}, request: s.Command}
		if !s.Changed || slices.ContainsFunc(gaps, func(known gap) bool { return known.command == g.command }) {
			continue
		}
		for j := range i {
			earlier := &sites[j]
			fromNode := earlier.Purpose != trace.ToRead && earlier.Purpose != trace.ToWrite
			if earlier.Client == s.Client && fromNode && earlier.Reply.Seq > g.reply.Seq && earlier.Reply.Seq < s.Command.Seq {
				g.reply = earlier.Reply
			}
		}
		if g.reply.Name == "" {
			continue
		}
		g.acrossWork = slices.ContainsFunc(events[g.reply.Seq:g.request.Seq], func(e trace.Event) bool {
			return e.Who == s.Client && (e.Kind == trace.Enter || e.Kind == trace.Leave)
		})
		gaps = append(gaps, g)
	}
	return gaps
}

// sweepGaps queues faults for each gap that the search has not tested yet. Gaps need this special
// treatment because a race in one appears only with a fault of just the right length. A first try
// with the wrong length looks as harmless as a healthy run, so the ordinary ranking by risk would
// never come back to it.
func (f *frontier) sweepGaps(t *trial) {
	sum, n := t.summary, len(t.plan.faults)
	if n >= f.maxFaults {
		return
	}
	for _, g := range sum.gaps {
		if f.swept[g.command] || len(f.swept) == maxGaps {
			continue
		}
		f.swept[g.command] = true
		client, long, first := g.client, sum.longFaultDuration(), t.tier+penaltyUnless(!g.acrossWork)
		// queue adds alternative faults, each one tier below the previous, because a pause and
		// a delay mostly find the same races.
		queue := func(depth int, alternatives ...run.Action) {
			tier := first
			for _, a := range alternatives {
				if slices.Contains(f.faults, a.Verb) {
					f.push(&branch{tier: tier, faults: n + 1, parent: sum, plans: []plan{t.plan.addFault(a)}, sweep: depth})
					tier++
				}
			}
		}
		queue(maxRefinements,
			run.Action{When: g.reply.When(), Verb: run.Pause, Of: run.OfClient, Target: client, For: long},
			run.Action{When: g.request.When(), Verb: run.Delay, Msg: g.request.Name, By: long})
		queue(0,
			run.Action{When: g.reply.When(), Verb: run.Crash, Of: run.OfClient, Target: client},
			run.Action{When: g.request.When(), Verb: run.Drop, Msg: g.request.Name})
	}
}

// refineGapFault queues variations in timing for a fault in a gap, at the fault's own tier.
func (f *frontier) refineGapFault(t *trial) {
	sum, p := t.summary, t.plan
	newest := len(p.faults) - 1
	var plans []plan
	for i := 1; i < len(sum.milestones); i++ {
		plans = append(plans, p.withDuration(newest, midpoint(sum.milestones[i-1], sum.milestones[i]).Sub(sum.faultStart)))
	}
	f.push(&branch{tier: t.tier, faults: len(p.faults), parent: sum, plans: plans[:min(len(plans), 4)]})
	if t.sweep < maxRefinements || len(sum.milestones) > 1 {
		// There is no need to move a rival's start: it has been moved already, or several
		// milestones show that a rival acted during the fault anyway.
		return
	}
	client := p.faults[newest].Target
	if m, ok := trace.ParseMsg(p.faults[newest].Msg); ok {
		client = string(m.Client)
	}
	free := sum.faultStart // the earliest time at which a rival can acquire the lock
	if len(sum.milestones) > 0 {
		free = sum.milestones[0]
	}
	if rivals := sum.rivals(client); len(rivals) > 0 {
		f.push(&branch{tier: t.tier, faults: len(p.faults), parent: sum, plans: []plan{sum.withAttemptAt(p, rivals[0], free+1)}, sweep: t.sweep - 1})
	}
}
