package faultanswer

import (
	"cmp"
	"slices"
	"strconv"

	"lockstep/internal/analysis/availability"
	"lockstep/internal/analysis/lockloss"
	"lockstep/internal/analysis/plannedfailover"
	"lockstep/sim/because"
	"lockstep/sim/trace"
	"lockstep/web/words"
)

// beforeLoss finds why a change cost nobody the lock, which is link 1 or 2. That depends on the
// role of what it hit.
func (r *run) beforeLoss(change *trace.Event) finding {
	target := cmp.Or(change.Who, r.isolatedBy(change))
	hit := []string{target}
	if target == "" {
		hit = endsOf(change.Links)
	}
	clients := slices.DeleteFunc(slices.Clone(r.clients), func(who string) bool { return !slices.Contains(hit, who) })
	known := []string{trace.WhatCrash, trace.WhatRestart, trace.WhatPause, trace.WhatStall, trace.WhatPartition}
	s := r.states.At(change)
	voter := r.voters(s)[0]
	onSentinel := slices.ContainsFunc(s.Sentinels, func(id trace.NodeID) bool { return slices.Contains(hit, string(id)) })
	stillGrants := func(key string) finding {
		return finding{spare, r.say("spare."+key, "who", target, "nodes", r.names(voter)), change}
	}
	switch {
	case len(r.lock.Nodes) > 1 && removesKeys(change) && slices.Contains(r.lock.Nodes, trace.NodeID(change.Who)) && r.holdAt(change, "") != nil:
		next := r.first(change, r.end, func(e *trace.Event) bool { return e != change && e.Kind != trace.ClockSet && e.Kind != trace.Expire })
		return r.onQuorum(cmp.Or(next, r.end)) // by then, a jump has expired its keys
	case plannedfailover.IsRequest(change):
		return r.plannedTakeover(change)
	case !slices.Contains(known, change.What) || len(clients) > 1 || slices.Contains(hit, r.start.Resources[0].ID):
	case len(clients) == 1:
		return r.onClient(change, clients[0])
	case len(r.lock.Nodes) > 1:
		return r.onQuorum(change)
	case target == string(voter) || s.IsDown(voter):
		return r.takeover(change, voter)
	case s.Primary == "":
	case change.Kind == trace.Heal && r.lackedReplicas(change) != nil:
		return r.replicaBack(change, voter)
	case change.Kind == trace.Heal && change.Who == "":
		return stillGrants("link-back")
	case change.Kind == trace.Heal:
		return stillGrants("back")
	case s.Election != nil && target == string(s.Former):
		return stillGrants("former")
	case !onSentinel:
		return stillGrants("replica")
	case len(s.Up(s.Sentinels)) == 0:
		return stillGrants("all-sentinels")
	case target != "":
		return stillGrants("sentinel")
	}
	return finding{kind: unknown, at: change}
}

func endsOf(links []string) (machines []string) {
	for _, link := range links {
		from, to, _ := trace.ParseLink(link)
		machines = append(machines, from, to)
	}
	return slices.Compact(slices.Sorted(slices.Values(machines)))
}

// isolatedBy returns the one server that a partition cuts off from every client, or that a repair reconnects
// to them, or else "". To the clients, that is like its crash or restart.
func (r *run) isolatedBy(change *trace.Event) string {
	ends := endsOf(change.Links)
	if change.What != trace.WhatPartition || len(ends) <= 2 {
		return ""
	}
	for _, n := range r.start.Nodes {
		server := string(n.ID)
		cutFrom := func(who string) bool { return slices.Contains(change.Links, trace.LinkName(who, server)) }
		elsewhere := func(link string) bool { return !slices.Contains(endsOf([]string{link}), server) }
		if !slices.ContainsFunc(r.clients, func(who string) bool { return !cutFrom(who) }) && !slices.ContainsFunc(change.Links, elsewhere) {
			return server
		}
	}
	return ""
}

// inReach returns those of the nodes that are running, and that some client can reach.
func (r *run) inReach(s *availability.State, nodes []trace.NodeID) []trace.NodeID {
	return slices.DeleteFunc(slices.Clone(nodes), func(id trace.NodeID) bool {
		return !slices.ContainsFunc(r.clients, func(who string) bool { return s.Outage(who, id) == nil })
	})
}

// replicaBack answers a repair while the primary grants no lock, because it has too few replicas.
func (r *run) replicaBack(repair *trace.Event, primary trace.NodeID) finding {
	lasted := words.Rounded(r.phrases, repair.T.Sub(r.lackedReplicas(repair).T))
	return finding{spare, r.say("spare.refused", "nodes", r.names(primary), "for", lasted), cmp.Or(r.first(repair, r.end, isGrant), repair)}
}

// onClient answers a change to a client or its links.
func (r *run) onClient(change *trace.Event, who string) finding {
	s, t := r.states.At(change), r.holdAt(change, who)
	connected := r.obstacle(s, who) == ""
	switch {
	case change.Kind == trace.Heal && t != nil && !t.LostBy(change):
		return finding{spare, r.say("client-back.holding", "who", who), change}
	case change.Kind == trace.Heal:
		return finding{spare, r.say("client-back", "who", who), change}
	case change.What == trace.WhatPartition && connected:
		// It has lost only some of its links.
	case t == nil:
		return r.onIdleClient(change, who)
	case t.Open || t.Lost != nil:
	case t.End.Kind == trace.Fault:
		return r.onCrashedHolder(t)
	case t.At(t.End).Serving < r.lock.Need: // its key is on nodes that are down, or was lost with them
		return finding{inTime, r.say("finished.outage", "who", who), t.End}
	case t.End.Why == "":
		if f := r.renewal(t); f.at != nil {
			return f
		}
		return finding{inTime, r.say("finished", "who", who), t.End}
	case !because.Refusal(t.End):
		return finding{inTime, r.say("gave-up", "who", who), t.End}
	}
	return finding{kind: unknown, at: change}
}

// onIdleClient answers a fault on a client that is not working under the lock.
func (r *run) onIdleClient(fault *trace.Event, who string) finding {
	suffered := r.say("suffered." + fault.What)
	switch r.phase(who, fault) {
	case trace.PhaseAsk, trace.PhaseExpire, trace.PhaseConfirm, trace.PhaseNumber:
		decision := r.first(fault, r.end, func(e *trace.Event) bool { return e.Kind == trace.Decide && e.Who == who })
		if decision != nil && decision.Why == trace.WhyTooLate {
			return finding{idle, r.say("idle.too-late", "who", who), decision}
		}
		return finding{idle, r.say("idle.acquiring", "who", who, "suffered", suffered), fault}
	case trace.PhaseWork, trace.PhaseWrite, trace.PhaseGiveBack:
		return finding{idle, r.say("idle.done", "who", who, "suffered", suffered), fault}
	}
	return finding{idle, r.say("idle", "who", who, "suffered", suffered), fault}
}

// onCrashedHolder credits the TTL if a client acquires the lock after the holder's key has expired.
func (r *run) onCrashedHolder(t *lockloss.Hold) finding {
	next := r.first(t.End, r.end, func(e *trace.Event) bool { return e.Kind == trace.Hold })
	expired := func(k lockloss.Copy) bool { return k.End != nil && k.End.Kind == trace.Expire && k.End.Seq < next.Seq }
	if next != nil && slices.ContainsFunc(t.Copies, expired) {
		return finding{freed, r.say("freed", "who", t.Who, "with", next.Who), next}
	}
	return finding{inTime, r.say("crashed", "who", t.Who), t.End}
}

// renewal credits the watchdog with a hold that kept its lock, if the work outlasted the first TTL.
func (r *run) renewal(t *lockloss.Hold) finding {
	deadline := t.Start.T.Add(because.Client(r.start, t.Who).TTL)
	if t.End.T <= deadline || r.first(t.Start, t.End, func(e *trace.Event) bool { return e.Kind == trace.Extend && e.Who == t.Who }) == nil {
		return finding{}
	}
	if t.At(t.End).Serving < r.lock.Need {
		return finding{}
	}
	if r.interrupted(t) {
		return finding{inTime, r.say("renewed.interrupted", "who", t.Who), t.End}
	}
	overdue := r.first(t.Start, t.End, func(e *trace.Event) bool { return e.T > deadline })
	if r.tap.Who == t.Who {
		overdue = latest(overdue, r.tap)
	}
	return finding{renewed, r.say("renewed", "who", t.Who), r.nextRefusal(t, overdue)}
}

// testsWatchdog reports whether a hold's renewals are part of the answer. Work that outlasts the TTL anyway
// says nothing about a fault, unless that fault slowed the work or got in the way of a renewal.
func (r *run) testsWatchdog(t *lockloss.Hold) bool {
	if t.End.Kind == trace.Fault { // the watchdog died with its client
		return false
	}
	slowed := slices.ContainsFunc(r.changes, func(e *trace.Event) bool {
		return e.What == trace.WhatStall && e.Who == t.Who && (t.Covers(e) || r.states.At(t.Start).Fault(e.What, e.Who) == e)
	})
	return len(r.changes) == 0 || slowed || r.interrupted(t)
}

// interrupted reports whether a client was unable to renew its lock at some time during its hold.
func (r *run) interrupted(t *lockloss.Hold) bool {
	for _, s := range r.states.From(t.Start) {
		if s.Since.Seq < t.End.Seq && (s.Fault(trace.WhatPause, t.Who) != nil || r.obstacle(s, t.Who) != "") {
			return true
		}
	}
	return false
}

// nextRefusal returns the rival's next refusal during a hold, which shows that the lock still
// holds. If there is none, it returns from.
func (r *run) nextRefusal(t *lockloss.Hold, from *trace.Event) *trace.Event {
	return cmp.Or(r.first(from, t.End, func(e *trace.Event) bool {
		return isFailedAttempt(e) && e.Who != t.Who && r.obstacle(r.states.At(e), e.Who) == ""
	}), from)
}

// onQuorum answers a change to one of Redlock's nodes.
func (r *run) onQuorum(change *trace.Event) finding {
	t, at := r.holdAt(change, ""), change
	key, who, lacking := "majority.up", "", 0
	live := r.start.Engine == "" // its answer stands beside the latest readings
	if live {
		at = r.end
	}
	if t != nil && t.Lost == nil {
		at = t.End
		if !live {
			at = r.nextRefusal(t, change)
		}
		key, who, lacking = "majority.keys", t.Who, len(t.At(at).Vacant)
		if live && !t.Open {
			key = "majority.kept"
		}
	}
	s := r.states.At(at)
	n := len(s.Up(r.lock.Nodes)) - lacking
	if reached := len(r.inReach(s, r.lock.Nodes)); reached < len(s.Up(r.lock.Nodes)) && lacking == 0 {
		key, n = "majority.reached", reached
	}
	args := []string{"who", who, "n", strconv.Itoa(n), "total", strconv.Itoa(len(r.lock.Nodes)), "need", strconv.Itoa(r.lock.Need)}
	switch {
	case n >= r.lock.Need && r.riskedBy(at) < r.lock.Need:
		return finding{majority, r.say(r.quorumKey(key), args...), at}
	case n >= r.lock.Need: // with other timing, so many crashes can lose a lock
		return finding{inTime, r.say(r.quorumKey(key), args...), at}
	case who != "" && !t.Open:
		return finding{inTime, r.say("finished.quorum", args...), t.End}
	}
	return finding{kind: idle, at: change}
}

// removesKeys reports whether a fault can cost a running node its keys.
func removesKeys(f *trace.Event) bool {
	return f.What == trace.WhatFlush || f.What == trace.WhatEvict || (f.What == trace.WhatClock && f.Offset > 0)
}

// riskedBy counts the lock's nodes that have had, up to e, a fault that could have lost a key.
func (r *run) riskedBy(e *trace.Event) (count int) {
	for _, n := range r.start.Nodes {
		risks := func(f *trace.Event) bool {
			keeps := f.Data == trace.DataKeep || f.Data == trace.DataPolicy && n.Fsync == trace.FsyncAlways
			crash := (f.What == trace.WhatCrash && !keeps) || (f.What == trace.WhatRestart && f.Data == trace.DataLose)
			return isChange(f) && f.Who == string(n.ID) && (crash || removesKeys(f))
		}
		if f := r.first(r.start, r.end, risks); f != nil && f.Seq <= e.Seq && slices.Contains(r.lock.Nodes, n.ID) {
			count++
		}
	}
	return count
}

// takeover answers a change while the only node that grants the lock is down or isolated. What matters
// is the moment at which the clients have one again.
func (r *run) takeover(change *trace.Event, old trace.NodeID) finding {
	for _, s := range r.states.From(change) {
		node, back := r.voters(s)[0], s.Since
		if len(r.inReach(s, r.voters(s))) == 0 {
			continue
		}
		how := "took-over"
		if node == old {
			how = "came-back"
		}
		switch t := r.holdAt(change, ""); {
		case t == nil:
			return finding{idle, r.say(how+".idle", "nodes", r.names(node)), back}
		case !t.Covers(back):
			return finding{inTime, r.say(how+".finished", "who", t.Who, "nodes", r.names(node)), back}
		case !t.LostBy(back):
			return finding{copied, r.say(how+".key", "who", t.Who, "nodes", r.names(node)), back}
		}
		break
	}
	return finding{kind: unknown, at: change}
}
