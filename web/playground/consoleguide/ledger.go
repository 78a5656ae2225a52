package consoleguide

import (
	"slices"
	"strings"

	"lockstep/sim/redis/resp"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/text/rediscli"
)

// A grant is a node's OK to a client. A crash does not end it, because nobody tells the client.
type grant struct {
	node   trace.NodeID
	client string // the key's value, as it was typed
	stored string // that value in the trace, which may quote or shorten it
	until  trace.Time

	leftOver bool       // from an attempt that has failed, so it is no vote
	replaces trace.Time // when the forgotten grant with the same value expires, or 0 if there was none
}

// A ledger records what the visitor's commands have done to the lock's key. It compares that key
// before and after each command, because replies take too many forms.
type ledger struct {
	key        string
	replicated bool // all nodes count as one
	state      trace.State
	now        trace.Time

	grants        []grant            // neither expired nor released, oldest first
	displaced     []grant            // a plain SET has replaced their keys, so they count only as beliefs
	attempts      map[string]attempt // by client
	refused       string             // the last client that found the key taken
	refusalStands bool               // another client has had a grant ever since
	connections   connections

	oks map[string][]trace.NodeID // by client: the nodes that have said OK, even if their grants have ended

	overwrites map[trace.NodeID]overwrite
	deleted    *deletion // until the key changes again, or a fault begins or ends

	brief      *briefGrant     // until a command changes the key, or a fault begins or ends
	kept       *keptKey        // until the next command on the key, or a fault begins or ends
	contenders map[string]bool // the clients that have asked an independent node for the lock
}

func newLedger(start *trace.Event, key string) *ledger {
	return &ledger{
		key:         key,
		replicated:  hasRole(start, trace.RolePrimary),
		attempts:    map[string]attempt{},
		oks:         map[string][]trace.NodeID{},
		overwrites:  map[trace.NodeID]overwrite{},
		connections: connections{},
		contenders:  map[string]bool{},
	}
}

// read advances the ledger to a time, through the events up to then that it has not read yet.
func (l *ledger) read(events []*trace.Event, now trace.Time) {
	for _, e := range events {
		e = withOnlyKey(e, l.key)
		l.advance(e.T)
		ran := l.connections.apply(e)
		if rediscli.IsTyped(e) && len(e.Keys) > 0 {
			l.exec(e, ran)
		} else {
			l.state.Apply(e)
		}
		if e.Kind == trace.Fault || e.Kind == trace.Heal {
			l.deleted = nil
			l.brief = nil
			l.kept = nil
		}
	}

	l.advance(now)
}

// withOnlyKey returns e without its other keys. A state searches a node's keys for each one that
// changes, which would be slow after a script that sets thousands.
func withOnlyKey(e *trace.Event, name string) *trace.Event {
	if len(e.Keys) == 0 || (len(e.Keys) == 1 && e.Keys[0].Name == name) {
		return e
	}

	narrowed := *e
	narrowed.Keys = nil
	for _, k := range e.Keys {
		if k.Name == name {
			narrowed.Keys = append(narrowed.Keys, k)
		}
	}
	return &narrowed
}

func hasRole(start *trace.Event, role string) bool {
	return slices.ContainsFunc(start.Nodes, func(n trace.NodeInfo) bool { return n.Role == role })
}

// advance sets the time, and ends the grants that have expired by then.
func (l *ledger) advance(now trace.Time) {
	l.now = now
	l.endGrants(func(g grant) bool { return g.until <= now })
	l.refusalStands = l.refusalStands && slices.ContainsFunc(l.grants, func(g grant) bool { return g.client != l.refused })
}

// endGrants removes the grants that have ended, whether displaced or not.
func (l *ledger) endGrants(hasEnded func(grant) bool) {
	l.grants = slices.DeleteFunc(l.grants, hasEnded)
	l.displaced = slices.DeleteFunc(l.displaced, hasEnded)
}

// keyOn returns a copy of the lock's key on a node, or nil if it is missing or has expired.
func (l *ledger) keyOn(node trace.NodeID) *trace.HeldKey {
	n := l.state.Node(node)
	if k := n.Key(l.key); k != nil && (k.Stays || n.Left(k, l.now) > 0) {
		return new(*k)
	}
	return nil
}

// exec applies a typed command that has touched the lock's key. ran holds the commands that it has run.
func (l *ledger) exec(e *trace.Event, ran [][]string) {
	before := l.keyOn(e.Node)
	holder := l.grantOn(e.Node)
	l.state.Apply(e)
	after := l.keyOn(e.Node)
	client, acquires := l.setNXClient(ran)
	l.kept = nil

	switch {
	case before == nil && after == nil: // only a forgotten grant can end
	case before == nil && acquires:
		l.recordGrant(e.Node, after, client)
		l.brief = briefGrantOf(e, client)
	case before == nil || after == nil || before.Value != after.Value:
		l.recordUnguardedChange(e, after, holder)
		l.brief = nil
	case holder == nil: // a key without a grant has no one to renew it or to refuse a rival
	case before.Dies != after.Dies || before.Stays != after.Stays: // a renewal
		holder.until = l.expiry(e.Node, after)
		l.brief = nil
	case acquires && client != holder.client:
		l.refused = client
		l.refusalStands = true
		l.recordRequest(client, e.Node, false)
	case l.isStrangersRelease(e, holder.client):
		l.kept = &keptKey{node: e.Node, holder: holder.client}
	}

	if !acquires {
		l.endForgottenGrants(e.Node, ran)
		l.endReleasedAttempts(ran)
	}
}

// recordGrant records that a client's SET NX has created k on a node.
func (l *ledger) recordGrant(node trace.NodeID, k *trace.HeldKey, client string) {
	l.recordRequest(client, node, true)
	granted := grant{node: node, client: client, stored: k.Value, until: l.expiry(node, k)}
	for _, g := range l.grants {
		if l.sameNode(g.node, node) && g.client == client {
			granted.replaces = g.until
		}
	}
	l.revoke(node, client) // a node that has restarted still counts once
	l.grants = append(l.grants, granted)

	delete(l.overwrites, node)
	l.deleted = nil
}

// recordUnguardedChange records that another command than SET NX has changed the key to k, or has removed
// it if k is nil. Either ends the grant that the key stood for, if any.
func (l *ledger) recordUnguardedChange(e *trace.Event, k *trace.HeldKey, ended *grant) {
	// A transaction or a script may have checked the owner, so only the command itself is judged.
	value, isPlainSet := plainSetValue(e.Cmd)
	overwrites := isPlainSet && k != nil

	holder := ""
	if ended != nil {
		holder = ended.client
		l.endAttempt(holder)
		lost := *ended // revoke moves the grants
		l.revoke(e.Node, holder)
		if overwrites {
			l.displaced = append(l.displaced, lost)
		}
	}

	delete(l.overwrites, e.Node)
	l.deleted = nil
	if overwrites {
		l.overwrites[e.Node] = overwrite{stored: k.Value, client: value, holder: holder}
	}
	if ended != nil && isPlainDelete(e.Cmd) {
		l.deleted = &deletion{command: resp.Name(e.Cmd), holder: holder}
	}
}

// setNXClient returns the client of the first SET NX on the lock's key, unless another of the commands
// that ran with it may have replaced the value.
func (l *ledger) setNXClient(commands [][]string) (client string, ok bool) {
	for _, cmd := range commands {
		if resp.SetsIfAbsent(cmd) {
			if !ok && cmd[1] == l.key {
				client, ok = cmd[2], true
			}
			continue
		}

		keepsValue := strings.Contains(resp.Name(cmd), "EXPIRE") || isRead(cmd)
		mayTouchKey := len(cmd) == 1 || slices.Contains(cmd[1:], l.key) // FLUSHALL names no key
		if mayTouchKey && !keepsValue {
			return "", false
		}
	}
	return client, ok
}

func isRead(cmd []string) bool { return (&run.Action{Verb: run.Command, Args: cmd}).ReadOnly() }

// endForgottenGrants ends the grants that a node has forgotten, if the commands try to release or
// renew them. That changes no key, but the client learns of its loss. A script's arguments name the
// client, while a plain DEL or PEXPIRE may be anyone's.
func (l *ledger) endForgottenGrants(node trace.NodeID, commands [][]string) {
	k := l.keyOn(node)
	for _, cmd := range commands {
		l.endGrants(func(g grant) bool {
			lost := l.sameNode(g.node, node) && (k == nil || k.Value != g.stored)
			byClient := l.namesClient(cmd, g.client) || (!resp.RunsScript(cmd) && k == nil)
			return lost && byClient && !isRead(cmd)
		})
	}
}

// endReleasedAttempts ends the attempt of each client that a script names, even if it has no key to release.
func (l *ledger) endReleasedAttempts(commands [][]string) {
	for _, cmd := range commands {
		for client := range l.attempts {
			if resp.RunsScript(cmd) && l.namesClient(cmd, client) {
				l.endAttempt(client)
			}
		}
	}
}

// namesClient reports whether a client is among a command's arguments after the lock's key.
func (l *ledger) namesClient(cmd []string, client string) bool {
	return slices.Contains(cmd[slices.Index(cmd, l.key)+1:], client)
}

func (l *ledger) revoke(node trace.NodeID, client string) {
	l.endGrants(func(g grant) bool { return l.sameNode(g.node, node) && g.client == client })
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

// votes returns the nodes that have granted the lock to a client, except in an attempt that it has given up.
func (l *ledger) votes(client string) (nodes []trace.NodeID) {
	for _, g := range l.grants {
		if g.client == client && !g.leftOver {
			nodes = append(nodes, g.node)
		}
	}
	return nodes
}

// clients returns the clients that have grants, starting with the one that has most votes.
func (l *ledger) clients() (clients []string) {
	for _, g := range l.grants {
		if !slices.Contains(clients, g.client) {
			clients = append(clients, g.client)
		}
	}
	slices.SortStableFunc(clients, func(a, b string) int { return len(l.votes(b)) - len(l.votes(a)) })
	return clients
}
