package faultanswer

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/analysis/availability"
	"lockstep/internal/analysis/lockloss"
	"lockstep/internal/analysis/observation"
	"lockstep/sim/trace"
	"lockstep/web/phrase"
	"lockstep/web/words"
)

// An outsideChange is one change that a live demo has read from one or more nodes.
type outsideChange []*trace.Event

// outsideChanges returns the changes to keys, roles and links that neither the demo nor a failover
// explains, in order.
func outsideChanges(events []*trace.Event) (changes []outsideChange) {
	var states availability.Timeline
	for i, e := range events {
		kind := observation.KindOf(e)
		if kind == "" {
			continue
		}
		if states == nil {
			states = availability.Read(events)
		}
		s, other := states.At(e), trace.NodeID(e.Detail)
		recovers := func(later *trace.Event) bool {
			return later.Who == e.Who && observation.KindOf(later) == observation.LinkUp
		}
		elects := func(x *trace.Event) bool {
			return observation.KindOf(x) == observation.Superseded && x.Detail == e.Detail
		}
		switch {
		case kind.ChangesKey(), kind == observation.Detached && e.Detail != "":
		case kind == observation.Follows && other != s.Primary && !slices.ContainsFunc(events, elects):
		case kind == observation.LinkDown && other == s.Primary && !explainsLinkDown(events[:i], e) && !slices.ContainsFunc(events[i:], recovers):
		default:
			continue
		}
		if j := slices.IndexFunc(changes, func(c outsideChange) bool { return c[0].What == e.What && c[0].Detail == e.Detail }); j >= 0 {
			changes[j] = append(changes[j], e)
		} else {
			changes = append(changes, outsideChange{e})
		}
	}
	return changes
}

// explainsLinkDown reports whether earlier events explain why a replica reports no link: its primary
// has halted, the demo has blocked the link, or the replica has yet to sync with a new primary.
func explainsLinkDown(earlier []*trace.Event, down *trace.Event) bool {
	blocked, syncing := false, false
	for _, e := range earlier {
		switch kind := observation.KindOf(e); {
		case e.Kind == trace.Fault && e.Who == down.Detail:
			return true
		case slices.Contains(e.Links, trace.LinkName(down.Detail, down.Who)):
			blocked = e.Kind == trace.Fault
		case e.Who == down.Who && (kind == observation.Follows || kind == observation.LinkUp):
			syncing = kind == observation.Follows
		}
	}
	return blocked || syncing
}

func (c outsideChange) clause(say phrase.Catalog) string {
	var nodes []string
	for _, e := range c {
		nodes = append(nodes, e.Who)
	}
	slices.Sort(nodes)
	detail := cmp.Or(c[0].Detail, say.Say("fault-answer.read.something"))
	return say.Say("fault-answer."+c[0].What, "nodes", words.List(say, slices.Compact(nodes)), "detail", detail)
}

// lostOutside returns the clause for the change from outside that cost a hold its key at the event gone, or "".
func (r *run) lostOutside(t *lockloss.Hold, gone *trace.Event) string {
	var last *trace.Event
	for _, e := range r.events[min(t.Start.Seq, gone.Seq):gone.Seq] {
		if observation.KindOf(e).ChangesKey() && e.Who == string(gone.Node) {
			last = e
		}
	}
	expiredEarly := last != nil && gone.Kind == trace.Expire && observation.KindOf(last) == observation.TTLShortened
	if last == nil || (gone.Who != trace.Operator && !expiredEarly) {
		return ""
	}
	return r.outsideClause(last)
}

// restoredOutside returns the clause for a lost key that a change from outside has put back before
// the hold's end, or "".
func (r *run) restoredOutside(t *lockloss.Hold) string {
	restores := func(e *trace.Event) bool { return observation.KindOf(e) == observation.KeyRestored }
	if e := r.first(t.Lost, t.End, restores); e != nil {
		return r.outsideClause(e)
	}
	return ""
}

// outsideClause returns the clause for the change to a key that includes the observation e.
func (r *run) outsideClause(e *trace.Event) string {
	changes := outsideChanges(r.events)
	return changes[slices.IndexFunc(changes, func(c outsideChange) bool { return slices.Contains(c, e) })].clause(r.phrases)
}

// maxNamedChanges keeps a conclusion within a projector's screen.
const maxNamedChanges = 2

// Outside returns a sentence about the last changes from outside a live demo that a reason does not
// name yet, and reports whether there were any changes at all.
func Outside(say phrase.Catalog, events []*trace.Event, reason string) (sentence string, changed bool) {
	changes := outsideChanges(events)
	var clauses []string
	for _, c := range changes {
		if clause := c.clause(say); !strings.Contains(reason, clause) {
			clauses = append(clauses, clause)
		}
	}
	switch clauses = clauses[max(0, len(clauses)-maxNamedChanges):]; len(clauses) {
	case 0:
		return "", len(changes) > 0
	case 1:
		return say.Say("fault-answer.read.note", "change", clauses[0]), true
	}
	return say.Say("fault-answer.read.note", "change", say.Say("fault-answer.and", "first", clauses[0], "second", clauses[1])), true
}
