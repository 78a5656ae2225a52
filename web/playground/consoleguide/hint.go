package consoleguide

import (
	"slices"

	"lockstep/sim/analysis/belief"
	"lockstep/sim/trace"
	"lockstep/web/text/rediscli"
)

// ReleaseScript is lock.CompareAndDelete, with quotes that need no escapes at a prompt.
const ReleaseScript = "if redis.call('get',KEYS[1]) == ARGV[1] then return redis.call('del',KEYS[1]) else return 0 end"

// The TTLs of the suggested locks, in milliseconds. Each outlasts the rest of its cluster's hints.
const (
	oneNodeTTL  = "30000"
	sentinelTTL = "60000"
	quorumTTL   = "120000"
)

// The slugs of the lessons that hints link to.
const (
	lessonOnAcquiring = "the-first-lock"
	lessonOnReleasing = "releasing-safely"
	lessonOnRedlock   = "redlock-in-five-steps"
)

// A Hint says what to try next. The zero Hint says nothing.
type Hint struct {
	Name string       // the end of the key of the hint's phrase
	Node trace.NodeID // the node that the hint is about and that gets the commands, or tap.EveryNode

	Key, Client, Rival string // as the visitor has typed them
	Command            string // the name of a typed command
	Votes, Quorum      int
	Keys               int  // the nodes that are up and have Client's key
	Milliseconds       int  // the TTL of a key that has expired at once
	TwoHolders         bool // two clients hold the lock, which ends a cluster's hints

	Commands  [][]string // each is offered as a button
	StartOver bool       // starting over is offered too
	Lesson    string     // the slug of a lesson to read, or ""
}

// saying returns h with a name.
func (h Hint) saying(name string) Hint {
	h.Name = name
	return h
}

// offering returns h with a name, and with commands as buttons.
func (h Hint) offering(name string, commands [][]string) Hint {
	h.Commands = commands
	return h.saying(name)
}

// startingOver returns h with a name, and with the offer to start over.
func (h Hint) startingOver(name string) Hint {
	h.StartOver = true
	return h.saying(name)
}

// on returns h for a node, or for tap.EveryNode.
func (h Hint) on(node trace.NodeID) Hint {
	h.Node = node
	return h
}

// Next returns the hint at a time, when that many of a complete run's events have happened. The
// news of two holders stays until the next command, even if a lock expires before it has been read.
func Next(events []*trace.Event, happened int, now trace.Time) Hint {
	if EndsAtLimit(events[happened-1]) { // no command would run
		return Hint{}
	}

	lastCommand := happened - 1
	for lastCommand > 0 && !rediscli.IsTyped(events[lastCommand]) {
		lastCommand--
	}

	l := newLedger(events[0], FollowedKey(events[:happened]))
	l.read(events[:lastCommand+1], events[lastCommand].T)
	if hint := l.hint(events[0], events[lastCommand+1:]); hint.TwoHolders {
		return hint
	}

	l.read(events[lastCommand+1:happened], now)
	return l.hint(events[0], events[happened:])
}

func (l *ledger) hint(start *trace.Event, future []*trace.Event) Hint {
	if hint, ok := l.detour(); ok {
		return hint
	}

	hint := l.usualHint(start, future)
	switch {
	case hint.TwoHolders:
		return hint
	case l.deleted != nil:
		return l.explainDeletion(hint)
	}
	return l.explainSurprise(hint)
}

// usualHint returns the next step of the exercise that fits the cluster.
func (l *ledger) usualHint(start *trace.Event, future []*trace.Event) Hint {
	switch {
	case l.grantedTwice():
		return Hint{Name: "same-value", Client: l.leader(), TwoHolders: true, StartOver: true, Lesson: lessonOnReleasing}
	case hasRole(start, trace.RoleSentinel):
		return l.underSentinel(future)
	case slices.ContainsFunc(l.state.Nodes, func(n trace.NodeState) bool { return n.Role != trace.RoleMaster }):
		return Hint{} // the hints do not fit other kinds of replication
	case len(l.state.Nodes) == 1:
		return l.onOneNode(&l.state.Nodes[0])
	}
	return l.byQuorum()
}

// grantedTwice reports whether the lock has two holders that have used the same value, and so look like one.
// Among independent nodes, such grants are the votes of one client.
func (l *ledger) grantedTwice() bool {
	oneGrantHolds := l.replicated || len(l.state.Nodes) == 1
	return oneGrantHolds && len(l.grants) == 1 && l.grants[0].replaces > l.now
}

func (l *ledger) acquire(client, ttl string) [][]string {
	return [][]string{{"SET", l.key, client, "NX", "PX", ttl}}
}

func (l *ledger) release(client string) [][]string {
	return [][]string{{"EVAL", ReleaseScript, "1", l.key, client}}
}

// leader returns the client with the most votes, or else the name of a first client.
func (l *ledger) leader() string { return append(l.clients(), "a")[0] }

// rival returns another client than the leader, preferably one that the visitor has used.
func (l *ledger) rival() string {
	switch clients := l.clients(); {
	case len(clients) > 1:
		return clients[1]
	case l.refusalStands && l.refused != l.leader():
		return l.refused
	case l.leader() == "b":
		return "a"
	}
	return "b"
}

// onOneNode leads from an acquisition, through a refusal, to the release.
func (l *ledger) onOneNode(n *trace.NodeState) Hint {
	h := Hint{Node: n.ID, Client: l.leader()}
	key := l.keyOn(n.ID)

	switch {
	case len(l.grants) > 1:
		h.TwoHolders = true
		return h.startingOver("two.restart")
	case n.Down:
		return h.saying("down")
	case key == nil && len(l.grants) > 0:
		return h.offering("empty", l.acquire(l.rival(), oneNodeTTL))
	case key == nil && l.refused != "":
		return h.offering("free", l.acquire(l.refused, oneNodeTTL))
	case key == nil:
		return h.offering("acquire", l.acquire(h.Client, oneNodeTTL))
	case key.Stays:
		return h.offering("forever", [][]string{{"PEXPIRE", l.key, oneNodeTTL}})
	case l.refusalStands:
		return h.offering("refused", l.release(h.Client))
	}
	return h.offering("rival", l.acquire(l.rival(), oneNodeTTL))
}

// underSentinel leads from cut replication, through a failover, to a second holder. future holds the
// events that have not happened yet.
func (l *ledger) underSentinel(future []*trace.Event) Hint {
	if len(l.grants) > 1 {
		return Hint{Name: "two.failover", TwoHolders: true}
	}
	i := belief.Primary(&l.state)
	if i < 0 { // REPLICAOF has demoted it
		return Hint{}
	}

	primary := &l.state.Nodes[i]
	h := Hint{Node: primary.ID, Client: l.leader()}
	key := l.keyOn(primary.ID)
	grantForgotten := key == nil && len(l.grants) > 0
	replicas := l.replicasOf(primary.ID)

	switch {
	case primary.Down && slices.ContainsFunc(future, isPromotion):
		return h.saying("election")
	case primary.Down:
		return h.startingOver("nobody")
	case grantForgotten && primary.Promoted > 0:
		return h.offering("promoted", l.acquire(l.rival(), sentinelTTL))
	case grantForgotten:
		return h.offering("empty", l.acquire(l.rival(), sentinelTTL))
	case !replicas.running:
		return h.startingOver("alone")
	case replicas.hasGrant && !replicas.connected: // a release would not reach the copy
		return h.startingOver("copied")
	case replicas.hasGrant:
		return h.offering("copied", l.release(h.Client))
	case replicas.connected:
		return h.saying("cut")
	case key == nil:
		return h.offering("acquire.cut", l.acquire(h.Client, sentinelTTL))
	case l.grantOn(primary.ID) != nil:
		return h.saying("crash")
	}
	return h
}

// A replicaStatus describes a primary's running replicas. Each field is true if it holds for at least one.
type replicaStatus struct {
	running   bool
	connected bool // its link from the primary is not cut
	hasGrant  bool // its key stands for the same grant as the primary's
}

func (l *ledger) replicasOf(primary trace.NodeID) (s replicaStatus) {
	holder := l.grantOn(primary)
	for _, n := range l.state.Nodes {
		if n.Follows != primary || n.Down {
			continue
		}
		s.running = true
		s.connected = s.connected || !l.state.Link(string(primary), string(n.ID)).Cut
		s.hasGrant = s.hasGrant || (holder != nil && l.grantOn(n.ID) == holder)
	}
	return s
}
