package demo

import (
	"errors"
	"slices"
	"strconv"
	"time"

	"lockstep/server/internal/livepage/redislog"
	"lockstep/sim/trace"
)

const (
	pollInterval = 100 * time.Millisecond

	// A server is silent once two reads in a row have taken readTimeout. One proves nothing, because
	// this process may have been the one that stalled.
	readTimeout = 250 * time.Millisecond

	// silentTimeout applies to a silent server, in whose backlog every new connection would stay.
	silentTimeout = time.Minute

	// expiryTolerance allows for the trace counting a TTL from the reply, and Redis from the command.
	expiryTolerance = nodeTimeout

	// electionGrace is how long a promotion may precede the message that names its sentinel.
	electionGrace = 500 * trace.Millisecond
)

// watch records changes to the servers, including outside ones, until the lab closes.
func (l *Lab) watch() {
	for _, s := range l.servers {
		l.poll(func() { l.observe(s) })
	}
}

func (l *Lab) poll(check func()) {
	l.polling.Go(func() {
		for {
			select {
			case <-l.ctx.Done():
				return
			case <-time.After(pollInterval):
				check()
			}
		}
	})
}

// observe reads a server, and records whether it answers and what has changed.
func (l *Lab) observe(s *labServer) {
	if l.node(s.id).Down {
		return
	}
	var r reading
	if l.isPaused(s.id) {
		r = l.read(s, silentTimeout)
	} else if r = l.read(s, readTimeout); r.timedOut() {
		r = l.read(s, readTimeout)
	}
	l.operating.Lock()
	defer l.operating.Unlock()
	switch silent := l.isPaused(s.id); {
	case l.ctx.Err() != nil || l.noticeExit(s) || r.revision != l.revision(s.id):
	case r.timedOut() && !silent:
		l.recordFault(trace.Event{Kind: trace.Fault, What: trace.WhatPause, Who: s.id})
		l.noteProbe(s, &r)
	case r.err == nil && silent:
		l.recordFault(trace.Event{Kind: trace.Heal, What: trace.WhatPause, Who: s.id})
		l.noteProbe(s, &r)
	default:
		l.reconcile(s, &r)
	}
}

// refresh records the changes to a node at once, so that they precede the next event. The caller
// holds l.operating, as do the callers of all functions below.
func (l *Lab) refresh(s *labServer) {
	if n := l.node(s.id); !l.noticeExit(s) && !l.isPaused(s.id) && n.Role != trace.RoleSentinel {
		r := l.read(s, readTimeout)
		l.reconcile(s, &r)
	}
}

// noticeExit records an exit that the lab did not cause, and reports whether the server is down.
func (l *Lab) noticeExit(s *labServer) bool {
	if l.node(s.id).Down {
		return true
	}
	exit := s.process.Load().Err()
	if exit == nil {
		return false
	}
	for _, replica := range l.servers { // a copy has to precede the loss of its original
		if string(l.node(replica.id).Follows) == s.id && replica.process.Load().Err() == nil {
			l.refresh(replica)
		}
	}
	l.recordFault(trace.Event{Kind: trace.Fault, What: trace.WhatCrash, Who: s.id, Data: trace.DataLose})
	l.noteProcess(s, "pid", s.pid()+":", errors.Unwrap(exit).Error())
	return true
}

// reconcile records how a node's reading differs from the trace.
func (l *Lab) reconcile(s *labServer, r *reading) {
	n := l.node(s.id)
	if r.err != nil || n.Role == trace.RoleSentinel || l.awaitsReply(s.id) || r.revision != l.revision(s.id) {
		return // a client's command may have run on either side of the reading
	}
	if r.isReplica() && n.Role != trace.RoleReplica {
		l.session.Emit(trace.Event{Kind: trace.Demote, Node: n.ID, From: l.serverAt(r.primaryPort)})
		l.noteReading(s, `1) "slave" …`, "ROLE")
		if l.pair != nil && l.pair.direct.Load() {
			l.pair.block(false)
		}
	}
	l.reconcileKey(s, r)
	if r.isReplica() || n.Role != trace.RoleReplica {
		s.roleConfirmed = r.received
	} else if l.pair == nil || !l.pair.watcher.recordPromotion(n.ID) {
		l.noticeManualPromotion(s, r)
	}
}

func (l *Lab) noticeManualPromotion(s *labServer, r *reading) {
	if n := l.node(s.id); n.Role == trace.RoleReplica && r.sent.Sub(s.roleConfirmed) > electionGrace {
		l.session.Emit(trace.Event{Kind: trace.Promote, Who: trace.Operator, Node: n.ID, From: string(n.Follows)})
		l.noteReading(s, `1) "master" …`, "ROLE")
	}
}

// reconcileKey records a change to the lock's key. The command behind it is unknown, so on a
// primary the event carries the GET that revealed it.
func (l *Lab) reconcileKey(s *labServer, r *reading) {
	n := l.node(s.id)
	known := n.Key(l.key)
	sameValue := r.sameValue(known)
	if sameValue && r.sameExpiry(known) {
		if s.quoteKey.Swap(false) {
			l.noteReading(s, r.reply, "GET", l.key)
		}
		return
	}
	e := trace.Event{Kind: trace.Replicate, Node: n.ID, From: string(n.Follows), Keys: []trace.Key{r.key}}
	if primary := l.server(e.From); primary == nil {
		e.Kind, e.Who, e.Cmd, e.Reply = trace.Exec, l.authorOf(s.id, known, r.key), []string{"GET", l.key}, r.reply
	} else if l.node(primary.id).Role != trace.RoleReplica {
		if l.awaitsReply(primary.id) && !l.isPaused(primary.id) {
			return // the original has to precede its copy
		}
		if primary.process.Load().Err() == nil {
			l.refresh(primary)
		}
	}
	l.session.Emit(e)
	if !sameValue {
		l.noteReading(s, r.reply, "GET", l.key)
	} else {
		l.noteReading(s, "(integer) "+strconv.FormatInt(r.millis, 10), "PTTL", l.key)
	}
}

// authorOf returns who changed a key. A node that was silent for long runs the commands of
// connections that have closed, so that may be a client which never got its reply.
func (l *Lab) authorOf(node string, before *trace.HeldKey, after trace.Key) string {
	purpose, token := trace.ToAcquire, after.Value
	if after.PTTL == trace.Gone {
		purpose, token = trace.ToRelease, before.Value
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, m := range l.state.Messages {
		if m.Lost && m.To == node && m.Purpose == purpose && slices.Contains(m.Cmd, token) {
			return m.From
		}
	}
	return trace.Operator
}

// noteProbe logs the command that showed a server to be silent, or to answer again.
func (l *Lab) noteProbe(s *labServer, r *reading) {
	if l.node(s.id).Role == trace.RoleSentinel {
		l.noteReading(s, r.reply, "PING")
	} else {
		l.noteReading(s, r.reply, "GET", l.key)
	}
}

func (l *Lab) noteReading(s *labServer, reply string, command ...string) {
	replies := []redislog.Reply{{Server: s.id, Text: reply}}
	l.feed.Note(redislog.Entry{Kind: redislog.Reading, Servers: []string{s.id}, Words: command, Replies: replies})
}
