package demo

import (
	"slices"
	"strconv"

	"lockstep/sim/analysis/livereading"
	"lockstep/sim/trace"
)

// expiryTolerance allows for the trace counting a TTL from the reply, and Redis from the command.
const expiryTolerance = nodeTimeout

// reconcileKey records how the lock's key on a node differs from the trace, and who changed it. If a
// replica has gained the key, for example, it has usually copied the key from its primary. But if MONITOR
// has shown a SET on that replica, someone has written the key there.
//
// It reports false if the change has to wait for a later reading. The caller holds l.operating.
func (l *Lab) reconcileKey(s *labServer, r *reading) (upToDate bool) {
	known := l.knownKey(s, r)
	sameValue := r.sameValue(known)
	if sameValue && r.sameExpiry(known) {
		if requested := s.logKey.Swap(false); requested {
			l.noteReading(s, r)
		}
		return true
	}

	commands := s.monitor.commandsBetween(s.confirmed.began, r.began, r.primaryAddr())
	primary := l.server(l.primaryOf(s.id))
	// A former replica may have received its last copy just before its promotion.
	mayBeCopy := r.isReplica() || r.key.PTTL != trace.Gone
	if primary != nil && commands == "" && mayBeCopy {
		if caughtUp := l.recordOriginal(primary); !caughtUp {
			return false
		}
		l.recordCopy(s, r, known, primary.id)
	} else {
		l.recordWrite(s, r, known, commands)
	}

	if sameValue {
		l.noteReply(s, "(integer) "+strconv.FormatInt(r.millis, 10), "PTTL", l.key)
	} else {
		l.noteReading(s, r)
	}
	return true
}

// knownKey returns the key that the trace has on a node at the time of a reading, or nil.
func (l *Lab) knownKey(s *labServer, r *reading) *trace.HeldKey {
	n := l.node(s.id)
	key := n.Key(l.key)
	if key != nil && !key.Stays && trace.Time(key.Dies).Add(expiryTolerance) < r.sent {
		return nil // the page has shown it expire
	}
	return key
}

// recordOriginal brings a primary up to date, because in the trace a change has to precede its copy.
// It reports false if a client's command to that primary still awaits its reply. The caller holds l.operating.
func (l *Lab) recordOriginal(primary *labServer) (caughtUp bool) {
	if l.primaryOf(primary.id) != "" {
		return true // it is a replica too, and two nodes that follow each other would recurse forever
	}
	if l.awaitsReply(primary.id) && !l.isPaused(primary.id) {
		return false
	}
	if primary.machine.exitError() == nil {
		l.refresh(primary)
	}
	return true
}

// recordCopy records that a replica has copied a change of the key from its primary.
func (l *Lab) recordCopy(s *labServer, r *reading, known *trace.HeldKey, primary string) {
	l.session.Emit(trace.Event{Kind: trace.Replicate, Node: trace.NodeID(s.id), From: primary, Keys: []trace.Key{r.key}})
	if r.key.PTTL == trace.Gone && l.lostInCrash(primary, known.Set) {
		l.session.Emit(livereading.Resynced.Event(s.id, primary))
	}
}

// recordWrite records a change that was made on the node itself. commands names the commands that
// MONITOR has shown, such as "DEL", and may be empty.
func (l *Lab) recordWrite(s *labServer, r *reading, known *trace.HeldKey, commands string) {
	e := l.keyChange(s, r, known)
	switch {
	case e.Who == trace.Operator:
		l.session.Emit(r.change(known).Event(s.id, commands))
	case commands != "" && known == nil: // someone has put a client's token back
		l.session.Emit(livereading.KeyRestored.Event(s.id, commands))
	}
	l.session.Emit(e)
}

// keyChange returns the event that changes the trace's key to the one in a reading. Its command is the
// GET that revealed the change.
func (l *Lab) keyChange(s *labServer, r *reading, known *trace.HeldKey) trace.Event {
	return trace.Event{
		Kind:  trace.Exec,
		Node:  trace.NodeID(s.id),
		Who:   l.authorOf(s.id, known, r.key),
		Cmd:   r.command,
		Reply: r.reply,
		Keys:  []trace.Key{r.key},
	}
}

// lostInCrash reports whether a node has crashed after a time, and has neither loaded nor granted a
// lock since.
func (l *Lab) lostInCrash(id string, t trace.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	last := l.state.Latest(func(e *trace.Event) bool {
		crashedOrLoaded := e.What == trace.WhatCrash || livereading.KindOf(e) == livereading.Loaded
		return e.Kind == trace.Hold || (e.Who == id && crashedOrLoaded)
	})
	return last != nil && last.What == trace.WhatCrash && last.T > t
}

// change classifies the difference from the key that the trace has.
func (r *reading) change(known *trace.HeldKey) livereading.Kind {
	switch {
	case r.key.PTTL == trace.Gone:
		return livereading.KeyRemoved
	case !r.sameValue(known):
		return livereading.KeyWritten
	case r.key.PTTL == trace.NoExpiry:
		return livereading.TTLRemoved
	case known.Stays || r.received.Add(r.key.PTTL) < trace.Time(known.Dies):
		return livereading.TTLShortened
	}
	return livereading.TTLExtended
}

// authorOf returns who changed a key: a client, or else [trace.Operator].
func (l *Lab) authorOf(node string, before *trace.HeldKey, after trace.Key) string {
	l.mu.Lock()
	defer l.mu.Unlock()

	removed := after.PTTL == trace.Gone
	if before != nil && before.Value == after.Value && !removed {
		return trace.Operator // only the TTL has changed
	}

	// A client's token belongs to that client, however it got onto the node.
	for client, token := range l.tokens {
		if token == after.Value {
			return client
		}
	}

	// A node that was silent for long runs the commands of connections that have closed. So the change
	// may come from a command that never got its reply.
	purpose, token := trace.ToAcquire, after.Value
	if removed {
		purpose, token = trace.ToRelease, before.Value
	}
	for _, m := range l.state.Messages {
		if m.Lost && m.To == node && m.Purpose == purpose && slices.Contains(m.Cmd, token) {
			return m.From
		}
	}
	return trace.Operator
}
