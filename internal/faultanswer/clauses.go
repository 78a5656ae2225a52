package faultanswer

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"lockstep/internal/analysis/lockloss"
	"lockstep/internal/analysis/plannedfailover"
	"lockstep/sim/because"
	"lockstep/sim/trace"
	"lockstep/web/words"
)

// A clause says what one fault did to a hold, or how the hold lost its lock.
type clause struct {
	key   string // ends the key of its phrase
	text  string // replaces the phrase
	who   string
	nodes []trace.NodeID
	seq   int // when it happened
}

// keyLosses has the clause for each kind of cause in which a node loses a key early.
var keyLosses = map[string]string{
	because.DataLost: "dropped", because.Flushed: "dropped", because.Evicted: "dropped", because.Resynced: "dropped",
	because.NodeClock: "clock", because.NodeRate: "clock", because.ForeignDelete: "deleted", because.ConsoleDelete: "command",
}

// circumstances has the clause for each kind of cause that names a fault, but no loss of a key.
var circumstances = map[string]string{
	because.Partitioned: "cut", because.Slowed: "slow", because.MessageLost: "lossy", because.MessageFault: "late",
	because.WriteDelayed: "write-delayed", because.NodeDown: "crashed", because.PrimaryChanged: "crashed", because.PausedInSection: "pause",
	because.PausedWithKey: "pause", because.WriterCrashed: "crashed",
}

// maxClauses keeps an answer within a phone's screen.
const maxClauses = 4

// withOtherFaults returns the clause for a loss, and one for each other fault that the causes name.
func (r *run) withOtherFaults(t *lockloss.Hold, loss clause, causes []because.Cause) []clause {
	clauses := []clause{loss}
	for _, c := range causes {
		next := r.faultClause(c)
		if next.key == "command" {
			next.text = r.lostOutside(t, c.Event)
		}
		if next.key == "dropped" && loss.key == "restarted" {
			next.nodes = slices.DeleteFunc(slices.Clone(next.nodes), func(id trace.NodeID) bool { return slices.Contains(loss.nodes, id) })
		}
		i := slices.IndexFunc(clauses, func(o clause) bool { return o.key == next.key && o.who == next.who })
		switch {
		case next.key == "", next.key == "dropped" && len(next.nodes) == 0, implies(loss, next):
		case i >= 0:
			clauses[i].nodes = slices.Compact(slices.Sorted(slices.Values(slices.Concat(clauses[i].nodes, next.nodes))))
		case len(clauses) < maxClauses:
			clauses = append(clauses, next)
		}
	}
	if strings.HasPrefix(loss.key, "unrenewed") && len(clauses) > 1 { // the other clauses say which nodes it missed
		clauses[0].key = "watchdog-failed"
	}
	slices.SortStableFunc(clauses, func(a, b clause) int { return cmp.Compare(a.seq, b.seq) })
	return clauses
}

// implies reports whether the clause for a loss says what another would.
func implies(loss, other clause) bool {
	return (other.key == "pause" && strings.HasPrefix(loss.key, "paused")) || (other.key == "stall" && loss.key == "outlasted") ||
		(other.key == "crashed" && loss.key == "restarted" && slices.Equal(other.nodes, loss.nodes))
}

// faultClause returns the clause for the fault that a cause names, or the zero clause.
func (r *run) faultClause(c because.Cause) clause {
	fault := c.Event
	next := clause{key: cmp.Or(circumstances[c.Kind], keyLosses[c.Kind]), who: c.Who, nodes: c.Nodes}
	switch {
	case c.Away != nil && plannedfailover.IsRequest(c.Away):
		if s := r.states.At(c.Away); c.Kind == because.Promoted && !s.IsDown(s.Primary) { // or a reader would assume a crash
			return clause{key: "failover.running", nodes: []trace.NodeID{s.Primary}, seq: c.Away.Seq}
		}
		return clause{key: "failover", seq: c.Away.Seq}
	case c.Kind == because.PrimaryChanged:
		if fault = c.Away; fault == nil {
			return clause{}
		}
		next.nodes = []trace.NodeID{trace.NodeID(c.Event.From)}
		if fault.What == trace.WhatPartition {
			next.key = "isolated"
		}
	case fault == nil || !because.IsFault(fault):
		return clause{}
	case c.Kind == because.WriterCrashed:
		next.nodes = []trace.NodeID{trace.NodeID(c.Who)}
	case c.Kind == because.Paused, c.Kind == because.Stalled, next.key == "pause":
		next.key = fault.What
	case fault.What == trace.WhatDrop:
		next.key = "lossy"
	case fault.What == trace.WhatReject:
		next.key = "rejected"
	}
	next.seq = fault.Seq
	return next
}

// join returns clauses as the beginning of a sentence, or "" if there are none.
func (r *run) join(clauses []clause) (text string) {
	for i, c := range clauses {
		part, key := c.text, "fault-answer.lost."+c.key
		if len(c.nodes) > 1 && len(c.nodes) == len(r.lock.Nodes) {
			key = words.Form(r.phrases, key, ".all")
		}
		if part == "" {
			part = r.phrases.Say(key, "who", c.who, "with", r.other(c.who), "nodes", r.names(c.nodes...),
				"need", strconv.Itoa(r.lock.Need), "total", strconv.Itoa(len(r.lock.Nodes)))
		}
		if first, size := utf8.DecodeRuneInString(part); i > 0 && c.text == "" && !strings.HasPrefix(r.phrases[key], "{") {
			part = string(unicode.ToLower(first)) + part[size:] // it begins with a word, and not with a name
		}
		switch i {
		case 0:
			text = part
		case len(clauses) - 1:
			text = r.say("and", "first", text, "second", part)
		default:
			text = r.say("then", "first", text, "second", part)
		}
	}
	return text
}
