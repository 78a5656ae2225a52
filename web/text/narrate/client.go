package narrate

import (
	"slices"

	"lockstep/sim/trace"
)

// usesQuorum reports whether the client uses Redlock. The sentences about its five steps do
// not apply to other locks.
func (nr narrator) usesQuorum(who string) bool {
	c := nr.before.Client(trace.ClientID(who))
	return c == nil || c.Lock == trace.LockRedlock || c.Lock == ""
}

// nodeCount returns the length of the client's node list. Like the client, it counts a
// repeated node twice.
func (nr narrator) nodeCount(who string) int {
	c := nr.before.Client(trace.ClientID(who))
	if c == nil || len(c.Nodes) == 0 {
		return len(nr.before.Nodes)
	}
	return len(c.Nodes)
}

// distinctNodeCount returns the number of different nodes in the client's list.
func (nr narrator) distinctNodeCount(who string) int {
	c := nr.before.Client(trace.ClientID(who))
	if c == nil || len(c.Nodes) == 0 {
		return len(nr.before.Nodes)
	}
	return countDistinct(c.Nodes)
}

func countDistinct(nodes []trace.NodeID) int {
	n := 0
	for i, id := range nodes {
		if !slices.Contains(nodes[:i], id) {
			n++
		}
	}
	return n
}

// actor names a client or one of its background activities, such as its watchdog.
func (nr narrator) actor(who, activity string) string {
	if activity == "" {
		return nr.name(who)
	}
	return nr.phrases.Say("who.activity", "who", who, "activity", nr.known("activity", activity))
}

// isOpenEndedWork reports whether a client has read its resource, and works until a presenter lets it write.
func (nr narrator) isOpenEndedWork() bool {
	if nr.e.Phase != trace.PhaseWork || nr.e.Lasts > 0 || nr.before == nil {
		return false
	}
	c := nr.before.Client(trace.ClientID(nr.e.Who))
	return c != nil && c.Phase == trace.PhaseRead
}

// phase narrates a client's move to its next phase, such as working or waiting to retry.
func (nr narrator) phase() string {
	e := nr.e
	args := []string{
		"who", nr.actor(e.Who, e.Activity), "client", e.Who,
		"attempt", number(e.Attempt), "phase", e.Phase, "for", nr.rounded(e.Lasts),
	}

	key := nr.variant("phase", "."+e.Phase)
	if e.Lasts > 0 {
		key = nr.variant(key, ".for")
	}
	switch {
	case e.Phase == trace.PhaseWait:
		key = nr.waitKey()
	case e.Phase == trace.PhaseGaveUp:
		key = nr.giveUpKey()
	case nr.isOpenEndedWork():
		key = "phase.work.open"
	case !nr.usesQuorum(e.Who):
		key = nr.variant(key, ".single")
	case nr.distinctNodeCount(e.Who) == 1:
		key = nr.variant(key, ".one")
	}
	return nr.phrases.Say(key, args...)
}

// decide narrates a client's quorum and validity check, with the operands so that the reader
// can verify it.
func (nr narrator) decide() string {
	e := nr.e
	distinct := countDistinct(e.Acks)
	ttl := e.Validity + e.Elapsed + e.Drift
	if nr.ignoresElapsed(e) {
		ttl -= e.Elapsed
	}

	args := []string{
		"who", nr.actor(e.Who, e.Activity), "client", e.Who,
		"k", number(len(e.Acks)), "n", number(nr.nodeCount(e.Who)), "need", number(e.Need), "distinct", number(distinct),
		"ttl", nr.span(ttl), "elapsed", nr.rounded(e.Elapsed), "drift", nr.rounded(e.Drift),
		"validity", nr.truncated(e.Validity), "over", nr.truncated(-e.Validity), "why", nr.known("why", e.Why),
	}

	key := "event.decide"
	if e.Activity != "" {
		key += ".renewal"
	}
	key += "." + nr.outcome(distinct)
	if e.Validity < 0 {
		key = nr.variant(key, ".over")
	}
	if !nr.usesQuorum(e.Who) {
		key = nr.variant(key, ".single")
	}
	if e.Drift != 0 {
		key = nr.variant(key, ".drift")
	}
	return nr.phrases.Say(key, args...)
}

// ignoresElapsed reports whether the client computed validity without subtracting the time
// spent acquiring.
func (nr narrator) ignoresElapsed(e *trace.Event) bool {
	c := nr.before.Client(trace.ClientID(e.Who))
	return c != nil && e.Elapsed > 0 && e.Validity+e.Drift == c.TTL
}

// outcome returns the phrase suffix for the result of a Decide event.
func (nr narrator) outcome(distinct int) string {
	e := nr.e
	c := nr.before.Client(trace.ClientID(e.Who))
	expires := c == nil || c.TTL > 0

	if !e.OK {
		hasQuorum := len(e.Acks) >= e.Need
		switch {
		case !hasQuorum && (e.Why == trace.WhyNoMajority || e.Why == ""):
			return "no-majority"
		case trace.ExpiredAfterGrant(e):
			return "expired"
		case e.Why == trace.WhyTooLate || (hasQuorum && expires && e.Validity <= 0):
			return "too-late"
		}
		return "no"
	}

	switch {
	case c != nil && c.Lock == trace.LockFencing:
		return "number" // the client got a fencing token, and no lock
	case nr.isReentering(e.Who, e.Activity):
		return "again"
	case distinct < len(e.Acks):
		return "twice" // a node was counted more than once
	case !expires:
		return "stays"
	case nr.ignoresElapsed(e):
		return "uncounted"
	case e.Validity <= 0:
		return "spent"
	}
	return "held"
}

// hold says until when a client believes that it holds the lock.
func (nr narrator) hold() string {
	e := nr.e
	key := "event." + e.Kind.String()
	switch c := nr.before.Client(trace.ClientID(e.Who)); {
	case c != nil && c.Lock == trace.LockFencing:
		key += ".number"
	case e.Until >= trace.Forever:
		key += ".stays"
	case e.At.Read && e.Until <= e.At.Local:
		key = nr.variant(key, ".past")
	case c != nil && !c.Stops:
		key = nr.variant(key, ".unminded") // the client will not check for expiry
	}

	if e.Fence != 0 {
		key = nr.variant(key, ".fence")
	}
	if e.Activity != "" {
		key = nr.variant(key, ".watchdog")
	}
	return nr.phrases.Say(key, "who", e.Who, "key", e.Key, "until", nr.until(), "fence", formatInt64(e.Fence))
}

// until formats the time at which the client believes its lock expires. It labels a monotonic
// reading as such if the client's wall clock differs.
func (nr narrator) until() string {
	at := nr.truncated(trace.Duration(nr.e.Until))
	c := nr.before.Client(trace.ClientID(nr.e.Who))
	if c == nil || c.Wall || c.WallClock.At(nr.e.T) == c.Clock.At(nr.e.T) {
		return at
	}
	return nr.phrases.Say("value.monotonic", "time", at)
}

// endHold narrates the end of a client's belief that it holds the lock.
func (nr narrator) endHold() string {
	e := nr.e
	key := "event." + e.Kind.String()
	if c := nr.before.Client(trace.ClientID(e.Who)); c != nil && c.Lock == trace.LockFencing {
		key = nr.variant(key, ".number")
	}

	switch e.Why {
	case trace.WhyKept:
		return nr.phrases.Say("event.release.kept", "who", e.Who, "key", e.Key)
	case trace.WhyNotALock:
		return nr.phrases.Say("event.lost.not-a-lock", "who", e.Who, "key", e.Key)
	}
	return nr.withReason(key, "who", e.Who, "key", e.Key)
}
