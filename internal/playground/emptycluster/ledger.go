package emptycluster

import (
	"slices"
	"strings"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// defaultKey is the lock's key until the visitor has chosen one.
const defaultKey = "lock"

// A grant is a node's OK to a client. A crash does not end it, because nobody tells the client.
type grant struct {
	node   trace.NodeID
	client string // the key's value, as it was typed
	stored string // that value in the trace, which may quote or shorten it
	until  trace.Time
}

// A ledger records what the visitor's commands have done to the lock, which is the first key that was
// set with NX. It compares that key before and after each command, because replies take too many forms.
type ledger struct {
	key        string
	replicated bool // all nodes count as one
	state      trace.State
	now        trace.Time

	grants      []grant                 // neither expired nor released, oldest first
	withoutNX   map[trace.NodeID]string // the value that another command than SET NX has left there
	refused     string                  // the last client that found the key taken
	contested   bool                    // another client has had a grant ever since
	connections map[trace.NodeID]connection
}

// readLedger returns the ledger at a time, after the events up to then.
func readLedger(events []*trace.Event, now trace.Time) *ledger {
	l := &ledger{
		key: defaultKey, replicated: hasRole(events[0], trace.RolePrimary),
		withoutNX: map[trace.NodeID]string{}, connections: map[trace.NodeID]connection{},
	}
	if i := slices.IndexFunc(events, func(e *trace.Event) bool { return isTyped(e) && !failed(e) && isSetNX(e.Cmd) }); i >= 0 {
		l.key = events[i].Cmd[1]
	}
	for _, e := range events {
		l.advance(e.T)
		if isTyped(e) {
			l.exec(e)
		} else {
			l.state.Apply(e)
		}
		if e.Kind == trace.Fault && e.What == trace.WhatCrash {
			delete(l.connections, trace.NodeID(e.Who))
		}
	}
	l.advance(now)
	return l
}

func hasRole(start *trace.Event, role string) bool {
	return slices.ContainsFunc(start.Nodes, func(n trace.NodeInfo) bool { return n.Role == role })
}

func isTyped(e *trace.Event) bool {
	return e.Kind == trace.Exec && e.Who == trace.Operator && len(e.Cmd) > 0
}

func isSetNX(cmd []string) bool {
	if len(cmd) < 3 {
		return false
	}
	hasNX := slices.ContainsFunc(cmd[3:], func(arg string) bool { return strings.EqualFold(arg, "NX") })
	return strings.EqualFold(cmd[0], "SETNX") || (strings.EqualFold(cmd[0], "SET") && hasNX)
}

// advance sets the time, and ends the grants that have expired by then.
func (l *ledger) advance(now trace.Time) {
	l.now = now
	l.grants = slices.DeleteFunc(l.grants, func(g grant) bool { return g.until <= now })
	l.contested = l.contested && slices.ContainsFunc(l.grants, func(g grant) bool { return g.client != l.refused })
}

// keyOn returns a copy of the lock's key on a node, or nil if it is missing or has expired.
func (l *ledger) keyOn(node trace.NodeID) *trace.HeldKey {
	n := l.state.Node(node)
	if k := n.Key(l.key); k != nil && (k.Stays || n.Left(k, l.now) > 0) {
		return new(*k)
	}
	return nil
}

// exec applies a typed command.
func (l *ledger) exec(e *trace.Event) {
	conn, before := l.connections[e.Node], l.keyOn(e.Node)
	ran, holder := conn.exec(e), l.grantOn(e.Node)
	l.connections[e.Node] = conn
	l.state.Apply(e)
	if !slices.ContainsFunc(e.Keys, func(k trace.Key) bool { return k.Name == l.key }) {
		return
	}
	after := l.keyOn(e.Node)
	client, acquires := l.acquirer(ran)
	if kept := before != nil && after != nil && before.Value == after.Value; kept {
		if changesTTL := before.Dies != after.Dies || before.Stays != after.Stays; changesTTL && holder != nil {
			holder.until = l.expiry(e.Node, after)
		}
		if acquires && holder != nil && client != holder.client {
			l.refused, l.contested = client, true
		}
	} else if holder != nil {
		l.revoke(e.Node, holder.client)
	}

	switch written := after != nil && (before == nil || before.Value != after.Value); {
	case written && acquires:
		l.revoke(e.Node, client) // a node that has restarted still counts once
		l.grants = append(l.grants, grant{e.Node, client, after.Value, l.expiry(e.Node, after)})
		delete(l.withoutNX, e.Node)
	case written:
		l.withoutNX[e.Node] = after.Value
	case !acquires:
		l.releaseLost(e.Node, ran)
	}
}

// acquirer returns the client whose SET NX is the only one of the commands that sets the lock's key.
func (l *ledger) acquirer(commands [][]string) (client string, ok bool) {
	sets := slices.DeleteFunc(slices.Clone(commands), func(cmd []string) bool {
		return !strings.Contains(strings.ToUpper(cmd[0]), "SET") || !slices.Contains(cmd[1:], l.key)
	})
	if len(sets) != 1 || !isSetNX(sets[0]) || sets[0][1] != l.key {
		return "", false
	}
	return sets[0][2], true
}

// releaseLost ends the grants that a node has forgotten, if the commands try to release them. Such a
// release changes no key. A script names its client, and a plain DEL may be anyone's.
func (l *ledger) releaseLost(node trace.NodeID, commands [][]string) {
	k := l.keyOn(node)
	for _, cmd := range commands {
		if action := (run.Action{Verb: run.Command, Args: cmd}); action.ReadOnly() {
			continue
		}
		isScript := strings.HasPrefix(strings.ToUpper(cmd[0]), "EVAL")
		l.grants = slices.DeleteFunc(l.grants, func(g grant) bool {
			lost := l.sameNode(g.node, node) && (k == nil || k.Value != g.stored)
			releases := slices.Contains(cmd[1:], g.client) || (!isScript && k == nil)
			return lost && releases
		})
	}
}

func (l *ledger) revoke(node trace.NodeID, client string) {
	l.grants = slices.DeleteFunc(l.grants, func(g grant) bool { return l.sameNode(g.node, node) && g.client == client })
}

func (l *ledger) sameNode(a, b trace.NodeID) bool { return l.replicated || a == b }

func (l *ledger) expiry(node trace.NodeID, k *trace.HeldKey) trace.Time {
	if k.Stays {
		return trace.Time(trace.Forever)
	}
	return l.now.Add(l.state.Node(node).Left(k, l.now))
}

// grantOn returns the grant that the key on a node stands for, or nil.
func (l *ledger) grantOn(node trace.NodeID) *grant {
	k := l.keyOn(node)
	for i, g := range slices.Backward(l.grants) {
		if k != nil && l.sameNode(g.node, node) && g.stored == k.Value {
			return &l.grants[i]
		}
	}
	return nil
}

// votes returns the nodes that have granted the lock to a client.
func (l *ledger) votes(client string) (nodes []trace.NodeID) {
	for _, g := range l.grants {
		if g.client == client {
			nodes = append(nodes, g.node)
		}
	}
	return nodes
}

// clients returns the clients that have grants, starting with the one that has most.
func (l *ledger) clients() (clients []string) {
	for _, g := range l.grants {
		if !slices.Contains(clients, g.client) {
			clients = append(clients, g.client)
		}
	}
	slices.SortStableFunc(clients, func(a, b string) int { return len(l.votes(b)) - len(l.votes(a)) })
	return clients
}
