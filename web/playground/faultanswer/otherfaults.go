package faultanswer

import (
	"cmp"
	"slices"

	"lockstep/sim/causality"
	"lockstep/sim/trace"
)

// maxClauses keeps an answer within a phone's screen.
const maxClauses = 4

// withOtherFaults returns, in order of time, the main clause and one for each other fault that the causes name.
func (q inquiry) withOtherFaults(main clause, causes []causality.Cause) []clause {
	clauses := []clause{main}
	for _, cause := range causes {
		next, ok := q.faultClause(cause)
		if !ok {
			continue
		}
		if rest, ok := next.beyond(main); ok {
			clauses = addClause(clauses, rest)
		}
	}

	if main.kind.isUnrenewed() && len(clauses) > 1 { // the other clauses name the missed nodes
		clauses[0].kind = watchdogFailed
	}
	slices.SortStableFunc(clauses, func(a, b clause) int { return cmp.Compare(a.seq, b.seq) })
	return clauses
}

// faultClause returns the clause for the fault that a cause names, if there is one.
func (q inquiry) faultClause(c causality.Cause) (clause, bool) {
	switch {
	case c.Away != nil && trace.IsFailoverRequest(c.Away):
		return q.plannedFailoverClause(c), true
	case c.Kind == causality.PrimaryChanged:
		return lostPrimaryClause(c)
	case c.Event == nil || !causality.IsFault(c.Event):
		return clause{}, false
	}

	k, ok := faultClauseKind(c)
	if !ok {
		return clause{}, false
	}
	next := clause{kind: k, who: c.Who, nodes: c.Nodes, seq: c.Event.Seq}
	if c.Kind == causality.WriterCrashed {
		next.nodes = []trace.NodeID{trace.NodeID(c.Who)}
	}
	if k == removedByCommand {
		if change, ok := removedFromOutside(q.run, q.hold, c.Event); ok {
			next.change = change
		}
	}
	return next, true
}

func (q inquiry) plannedFailoverClause(c causality.Cause) clause {
	s := q.states.At(c.Away)
	if c.Kind == causality.Promoted && !s.IsDown(s.Primary) { // or a reader would assume a crash
		return clause{kind: failoverWhileRunning, nodes: []trace.NodeID{s.Primary}, seq: c.Away.Seq}
	}
	return clause{kind: failoverRequested, seq: c.Away.Seq}
}

// lostPrimaryClause returns the clause for the fault that made the sentinels replace a primary, if there is one.
func lostPrimaryClause(c causality.Cause) (clause, bool) {
	if c.Away == nil {
		return clause{}, false
	}
	k := crashed
	if c.Away.What == trace.WhatPartition {
		k = isolated
	}
	return clause{kind: k, who: c.Who, nodes: []trace.NodeID{trace.NodeID(c.Event.From)}, seq: c.Away.Seq}, true
}

// faultClauseKind returns the kind of clause for a cause whose event is a fault, if there is one.
func faultClauseKind(c causality.Cause) (clauseKind, bool) {
	switch c.Kind {
	case causality.WriterCrashed:
		return crashed, true
	case causality.Paused, causality.Stalled, causality.PausedInSection, causality.PausedWithKey:
		return clauseKind(c.Event.What), true // clientPaused or clientStalled
	}
	switch c.Event.What {
	case trace.WhatDrop:
		return messageLost, true
	case trace.WhatReject:
		return commandRejected, true
	}

	if k, ok := circumstances[c.Kind]; ok {
		return k, true
	}
	k, ok := keyLosses[c.Kind]
	return k, ok
}

// beyond returns the part of a clause that the main clause does not say already, if any.
func (c clause) beyond(main clause) (clause, bool) {
	switch c.kind {
	case clientPaused:
		return c, !main.kind.isExpiryInPause()
	case clientStalled:
		return c, main.kind != outlastedTTL
	case crashed:
		namesCrash := main.kind == restartedEmpty || main.kind == crashedBeforeCopy
		return c, !namesCrash || !slices.Equal(c.nodes, main.nodes)
	case isolated:
		return c, main.kind != isolatedBeforeCopy || !slices.Equal(c.nodes, main.nodes)
	case keyDropped:
		if main.kind == restartedEmpty {
			namedByMain := func(id trace.NodeID) bool { return slices.Contains(main.nodes, id) }
			c.nodes = slices.DeleteFunc(slices.Clone(c.nodes), namedByMain)
		}
		return c, len(c.nodes) > 0
	}
	return c, true
}

// addClause appends a clause, if there is room. Clauses that differ only in their nodes become one:
// "n1 and n2 crashed".
func addClause(clauses []clause, next clause) []clause {
	same := slices.IndexFunc(clauses, func(c clause) bool { return c.kind == next.kind && c.who == next.who })
	if same >= 0 {
		nodes := slices.Concat(clauses[same].nodes, next.nodes)
		slices.Sort(nodes)
		clauses[same].nodes = slices.Compact(nodes)
	} else if len(clauses) < maxClauses {
		clauses = append(clauses, next)
	}
	return clauses
}
