package explore

import (
	"slices"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// The ranks of a change to a plan, by how likely it is to let a second client (a rival) enter the
// critical section during a [window]. A rank is added to a tier, so lower ranks are played first.
const (
	likely = iota
	possible
	remote
)

// moves generates the plans that differ by one change from a plan that has been played. It
// considers every change, but keeps only those of its own rank, so that unlikely plans are not
// built until the search gets to them.
type moves struct {
	*summary
	from    plan
	rank    int
	allowed []run.Verb
	plans   []plan
}

// penaltyUnless returns 0 if the condition is true, and otherwise 1. Adding it to a rank makes a
// plan be played later when the condition does not hold.
func penaltyUnless(condition bool) int {
	if condition {
		return 0
	}
	return 1
}

func (m *moves) offer(rank int, p plan) {
	if min(rank, remote) == m.rank {
		m.plans = append(m.plans, p)
	}
}

func (m *moves) inject(rank int, when *run.Trigger, a run.Action) {
	if min(rank, remote) == m.rank && slices.Contains(m.allowed, a.Verb) {
		a.When = when
		m.plans = append(m.plans, m.from.addFault(a))
	}
}

// timingPlans returns the plans that change only timing. Some shorten the newest fault, so that it ends
// just before a milestone or between two of them (see [summary]). The others move a rival's start,
// so that it requests the lock during or just after another client's [window].
func (m moves) timingPlans() []plan {
	newest := len(m.from.faults) - 1
	for i, t := range slices.Backward(m.milestones) {
		if i > 0 {
			m.offer(likely, m.from.withDuration(newest, midpoint(m.milestones[i-1], t).Sub(m.faultStart)))
		}
		m.offer(possible, m.from.withDuration(newest, t.Sub(m.faultStart)-trace.Millisecond))
	}
	if len(m.milestones) > 0 { // end the fault before the lease does, but too late for the work to finish in time
		m.offer(possible, m.from.withDuration(newest, m.milestones[0].Sub(m.faultStart)*9/10))
	}
	for i, w := range m.windows {
		for j, rival := range m.rivals(w.client) {
			rank := penaltyUnless(i == 0 && w.wrote) + penaltyUnless(j == 0)
			m.offer(rank, m.withAttemptAt(m.from, rival, w.weakest+1))
			m.offer(rank+penaltyUnless(m.from.empty()), m.withAttemptAt(m.from, rival, m.startOf(w.client)))
			m.offer(rank+possible, m.withAttemptAt(m.from, rival, midpoint(w.weakest, w.to)))
			m.offer(remote, m.withAttemptAt(m.from, rival, w.to+1))
		}
	}
	return m.plans
}

// injectionPlans returns the plans that add one fault.
func (m moves) injectionPlans() []plan {
	var main window // the first window that ends in a write, or else the first window
	if len(m.windows) > 0 {
		main = m.windows[max(0, slices.IndexFunc(m.windows, func(w window) bool { return w.wrote }))]
	}
	long := m.longFaultDuration()
	for _, at := range []stage{writing, acquiring, inside, elsewhere} {
		for i := range m.sites {
			s := &m.sites[i]
			if s.stage != at {
				continue
			}
			rank := penaltyUnless(s.involves(main.client)) + penaltyUnless(at != elsewhere)
			if s.kind == trace.Send {
				m.addMessageFaults(rank, s, &main, long)
				continue
			}
			m.addClientFaults(rank, s, long)
			if s.kind == trace.Enter {
				m.addNodeFaults(rank, s.trigger(), s.who, main.holders, long)
			} else if rank == likely {
				m.addNodeFaults(remote, s.trigger(), s.who, main.holders, long)
			}
		}
	}
	m.addInitialFaults(&main, long)
	return m.plans
}

func (m *moves) addClientFaults(rank int, s *site, long trace.Duration) {
	inject := func(lower int, a run.Action) {
		a.Of, a.Target = run.OfClient, s.who
		m.inject(rank+lower, s.trigger(), a)
	}
	inject(penaltyUnless(s.stage == writing), run.Action{Verb: run.Pause, For: long})
	if s.isWork() { // elsewhere, a stall would hold up the lock's own code, which only a pause can do
		inject(penaltyUnless(s.stage == writing), run.Action{Verb: run.Stall, For: long})
	}
	inject(penaltyUnless(s.kind == trace.Enter), run.Action{Verb: run.Clock, Jump: -min(long, run.MaxJump)})
	inject(penaltyUnless(s.kind == trace.Enter), run.Action{Verb: run.Terminate})
	inject(possible, run.Action{Verb: run.Crash})
	inject(remote, run.Action{Verb: run.Crash, Restart: trace.Millisecond})
}

func (m *moves) addMessageFaults(rank int, s *site, main *window, long trace.Duration) {
	// When several nodes hold the lock, dropping a message to one is much like dropping it to
	// another, so only the first of them gets the better rank.
	denies := s.stage == acquiring && len(main.holders) > 1 && s.detail == string(main.holders[0])
	m.inject(rank+penaltyUnless(s.stage == writing), s.trigger(), run.Action{Verb: run.Delay, Msg: s.msg, By: long})
	if s.stage == writing { // the delay must exceed the sender's timeout, which a run without faults does not reveal
		m.inject(rank+possible, s.trigger(), run.Action{Verb: run.Delay, Msg: s.msg, By: long + 5*trace.Minute})
	}
	m.inject(rank+penaltyUnless(s.stage == writing), s.trigger(), run.Action{Verb: run.Duplicate, Msg: s.msg})
	m.inject(rank+penaltyUnless(denies), s.trigger(), run.Action{Verb: run.Drop, Msg: s.msg})
	if m.isClient(s.who) && slices.Contains(m.nodeNames(), s.detail) {
		m.inject(rank+possible, s.trigger(), run.Action{Verb: run.Reject, Msg: s.msg})
	}
	if m.isClient(s.detail) { // the server has acted, but the client does not know yet
		m.inject(rank+possible, s.trigger(), run.Action{Verb: run.Pause, Of: run.OfClient, Target: s.detail, For: long})
		m.inject(rank+possible, s.trigger(), run.Action{Verb: run.Crash, Of: run.OfClient, Target: s.detail})
	}
}

func (m *moves) addNodeFaults(rank int, when *run.Trigger, client string, holders []trace.NodeID, long trace.Duration) {
	nodes := m.nodeNames()
	for i, n := range m.nodes {
		id := nodes[i]
		if n.Role == trace.RoleSentinel {
			m.inject(remote, when, run.Action{Verb: run.Crash, Of: run.OfSentinel, Target: id})
			continue
		}
		rank := rank + penaltyUnless(slices.Index(holders, n.ID) == 0) + penaltyUnless(slices.Contains(holders, n.ID))
		outage := rank + penaltyUnless(n.Role == trace.RolePrimary) // an outage loses the lock only through a failover
		m.inject(outage, when, run.Action{Verb: run.Crash, Target: id})
		m.inject(rank, when, run.Action{Verb: run.Crash, Target: id, Restart: trace.Millisecond})
		m.inject(rank, when, run.Action{Verb: run.Flush, Target: id})
		m.inject(rank, when, run.Action{Verb: run.Clock, Target: id, Jump: min(long, run.MaxJump)})
		m.inject(rank+possible, when, run.Action{Verb: run.Clock, Target: id, Rate: run.MaxRate})
		m.inject(outage, when, partition([]string{client, id}, append(m.rivals(client), without(nodes, i)...)))
	}
	m.inject(rank, when, partition([]string{client}, nodes))
}

// addInitialFaults offers plans with a fault that is present from the start of the run.
func (m *moves) addInitialFaults(main *window, long trace.Duration) {
	var minority []string
	for _, id := range main.holders[min(len(main.holders)/2+1, len(main.holders)):] {
		minority = append(minority, string(id))
	}
	for _, c := range m.clients {
		id := string(c.ID)
		rank := penaltyUnless(id == main.client)
		m.inject(rank, nil, partition([]string{id}, minority))
		m.inject(rank, nil, run.Action{Verb: run.Clock, Of: run.OfClient, Target: id, Jump: -min(m.ttl*9/10, run.MaxJump)})
		m.inject(possible, nil, run.Action{Verb: run.Clock, Of: run.OfClient, Target: id, Jump: min(long, run.MaxJump)})
		m.inject(rank+possible, nil, run.Action{Verb: run.Clock, Of: run.OfClient, Target: id, Rate: run.MinRate})
		nodes := m.nodeNames()
		for i := range nodes {
			m.inject(rank+possible, nil, partition([]string{id}, nodes[i:]))
			m.inject(remote, nil, partition([]string{id}, nodes[:i]))
		}
	}
	m.addNodeFaults(remote, nil, main.client, nil, long)
}

// longFaultDuration returns a duration that is long enough for any lock to expire and for a rival
// to finish its work: the longest TTL plus twice the longest work, which counts as at least 1 s.
func (s *summary) longFaultDuration() trace.Duration {
	work := trace.Second
	for _, w := range s.windows {
		work = max(work, w.to.Sub(w.from))
	}
	return s.ttl + 2*work
}

func (s *summary) startOf(client string) trace.Time {
	if t, ok := s.attempts[client]; ok && s.startupTime(plan{}, client) > maxStartupTime {
		return t
	}
	if i := slices.IndexFunc(s.sites, func(s site) bool { return s.who == client }); i >= 0 {
		return s.sites[i].t
	}
	return 0
}

func (s *summary) isClient(name string) bool {
	return slices.ContainsFunc(s.clients, func(c trace.ClientInfo) bool { return string(c.ID) == name })
}

func (s *summary) rivals(client string) (names []string) {
	for i := range s.clients {
		if id := string(s.clients[i].ID); id != client {
			names = append(names, id)
		}
	}
	return names
}

func (s *summary) nodeNames() (names []string) {
	for _, n := range s.nodes {
		names = append(names, string(n.ID))
	}
	return names
}

func partition(a, b []string) run.Action {
	return run.Action{Verb: run.Partition, Cut: [][]string{a, b}}
}

func midpoint(a, b trace.Time) trace.Time { return a.Add(b.Sub(a) / 2) }
