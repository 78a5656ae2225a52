package lock

import "lockstep/sim/trace"

// locate returns the primary. It queries the sentinels and caches the address for
// as long as the connection lasts: a node that has restarted may have been replaced.
// If no sentinel replies, a client that is still connected keeps its primary.
func (s *single) locate(env Env) (node trace.NodeID, known bool) {
	switch {
	case len(s.Sentinels) == 0:
		return s.Nodes[0], true
	case s.primary != "" && !s.disconnected():
		return s.primary, true
	}
	env.Phase(Locate)
	reply := tryInOrder(env, s.addressTo(Question{
		Purpose: trace.ToLocate, Step: "locate", Cmd: []string{"SENTINEL", "get-master-addr-by-name", "lock"},
		Grants: func(text string) bool { return parsePrimaryName(text) != "" },
	}, s.Sentinels...))
	s.primary = parsePrimaryName(reply.Text)
	if keeper, ok := withoutDeadline(env).(connectionKeeper); ok && failed(reply) && !deadlineInterrupted(env) {
		s.primary = keeper.ConnectedPrimary()
	}
	if s.primary == "" {
		return "", false
	}
	s.disconnected = watchConnection(env, s.primary)
	return s.primary, true
}

// A connectionWatcher is an [Env] whose connections can close.
type connectionWatcher interface {
	// WatchConnection returns a function that reports whether the client's present
	// connection to a node is known to have closed.
	WatchConnection(node trace.NodeID) (closed func() bool)
}

// A connectionKeeper is an [Env] whose connections outlast a lock and its timeouts.
type connectionKeeper interface {
	// ConnectedPrimary returns the primary to which the client is still connected, or "".
	ConnectedPrimary() trace.NodeID
}

func watchConnection(env Env, node trace.NodeID) (closed func() bool) {
	if watcher, ok := withoutDeadline(env).(connectionWatcher); ok {
		return watcher.WatchConnection(node)
	}
	return func() bool { return false }
}

// invalidatePrimary clears the cached address after a timeout or a READONLY error, either
// of which may mean a failover. It reports whether it did.
func (s *single) invalidatePrimary(reply Reply) bool {
	if len(s.Sentinels) > 0 && (!reply.Answered || isReadOnly(reply.Text)) {
		s.primary = ""
		return true
	}
	return false
}

// tryInOrder tries each server in order until one replies without an error.
func tryInOrder(env Env, q Question) Reply {
	var reply Reply
	for _, n := range q.Nodes {
		q.Nodes = []trace.NodeID{n}
		if reply = env.Ask(q)[0]; reply.Answered && !isError(reply.Text) {
			break
		}
	}
	return reply
}
