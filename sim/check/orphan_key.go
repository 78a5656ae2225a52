package check

import (
	"slices"

	"lockstep/sim/trace"
)

// orphanKey checks that a lock key exists only while its owner is acquiring, holding or
// releasing it. A key is reported once per node, at the moment it becomes an orphan: its owner
// crashes or ends an attempt or release, a late command arrives, or a promoted or restarted
// node still has a released key. Replicas and former primaries are skipped, because the
// current primary overwrites their keys.
func orphanKey(v *view, e *trace.Event, report reportFunc) {
	switch {
	case e.Kind == trace.Fault && e.Why != "", e.Kind == trace.Phase && (e.Activity != "" || v.who == nil || !v.who.idle()):
	case v.node != nil:
		v.orphansOn(v.node, e, report)
	case v.who != nil && (e.Kind == trace.Phase || e.What == trace.WhatCrash):
		for i := range v.nodes {
			v.orphansOn(&v.nodes[i], e, report)
		}
	}
}

// orphansOn reports the new orphans on a node.
func (v *view) orphansOn(n *node, e *trace.Event, report reportFunc) {
	if n.role == trace.RoleDatabase { // a database releases the locks of a closed connection by itself
		return
	}
	if n.role == trace.RoleReplica || n.role == trace.RolePrimary && n != v.primaryOf(n) {
		return
	}
	for i := range n.keys.Entries {
		key := &n.keys.Entries[i]
		if key.Note.orphan || !v.isLock(key) || v.clients[key.Note.owner].mayWantKeys() || !v.abandoned(key) || v.expired(n, key) || v.ticks.keeps(key) {
			continue
		}
		key.Note.orphan, key.Note.orphanedAt = true, v.t
		owner := v.name(key.Note.owner)
		found := trace.Event{
			Rule: trace.RuleOrphanKey, Who: owner, Node: n.info.ID, Key: key.Name, Msg: e.Msg, Since: v.t,
			Detail: owner + " is done with " + key.Name + ", and it is on " + string(n.info.ID) + " yet",
		}
		if v.clients[key.Note.owner].down {
			found.Detail = owner + " is down, and its " + key.Name + " is on " + string(n.info.ID) + " yet"
		}
		report(found)
	}
}

// abandoned reports whether the key's owner is neither holding, acquiring nor releasing it.
func (v *view) abandoned(key *storedKey) bool {
	if key.Note.owner == noIndex {
		return true
	}
	c := &v.clients[key.Note.owner]
	if t := v.currentTenure(c); t != nil && slices.Contains(t.keys, key.Name) && trace.HoldsToken(key.Value, t.token) {
		return false
	}
	if i := v.openTenure(c, key.Name); i >= 0 && trace.HoldsToken(key.Value, v.tenures[c.open[i]].token) {
		return false
	}
	if c.info.Lock == trace.LockNested { // a nested lock keeps its keys between attempts
		return c.down || c.idle() && c.phase != trace.PhaseWait
	}
	return c.down || c.idle() || key.Note.attempt != c.attempt
}
