package timechart

import (
	"cmp"
	"slices"
	"strconv"

	"lockstep/internal/analysis/availability"
	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/lockloss"
	"lockstep/sim/trace"
)

// A lockState is the combined state of the nodes that grant the lock, from one event until the next state.
type lockState struct {
	since  *trace.Event
	nodes  *availability.State
	down   bool           // too few of them are running
	key    *history.Lease // one copy of the key that keeps other clients out, or nil
	copies int
	hold   *history.Hold // by which the key's owner holds the lock, or nil
	lapsed bool          // its owner still relies on the key, but has lost its quorum
}

func sameKey(a, b *history.Lease) bool {
	return a != nil && b != nil && a.Owner == b.Owner && a.Start.After.Value == b.Start.After.Value
}

// holdOf returns the hold that rests on a key just after e, or nil. A key has none before its attempt
// has succeeded, and after its client has released the lock, given it up or crashed.
func (p *storyPanel) holdOf(key *history.Lease, e *trace.Event) *history.Hold {
	set, _ := trace.ParseMsg(cmp.Or(key.Origin, key).Start.Msg)
	for _, h := range p.h.Holds {
		acquired := h.Start.Attempt == set.Attempt || h.Start.Token != "" && h.Start.Token == key.Start.After.Value
		if h.Start.Who == key.Owner && acquired && lastsAfter(h, e) {
			return h
		}
	}
	return nil
}

// outdated reports whether a key is a replica's copy of one that had expired or been deleted before an election.
func outdated(key *history.Lease, election *trace.Event) bool {
	if key.Origin == nil || key.Origin.End == nil || election == nil {
		return false
	}
	end := key.Origin.End
	return end.Seq < election.Seq && (end.Kind == trace.Expire || end.Kind == trace.Exec)
}

func lastsAfter(h *history.Hold, e *trace.Event) bool {
	return h.Start.Seq <= e.Seq && (h.End == nil || e.Seq < h.End.Seq)
}

// lockStates follows the key on the current primary, or on a quorum. A key keeps others out from when
// it is held until the lock is free.
func (p *storyPanel) lockStates() (states []lockState) {
	lock := &p.start.Clients[0]
	var leases []*history.Lease
	changes := map[*trace.Event]bool{}
	for _, l := range p.h.Leases {
		if l.Key == lock.Key {
			leases, changes[l.Start.Event] = append(leases, l), true
			if l.End != nil {
				changes[l.End.Event] = true
			}
		}
	}
	for _, h := range p.h.Holds {
		changes[h.Start], changes[h.End] = true, true
	}
	for _, s := range p.timeline {
		changes[s.Since] = true
	}
	configured := lock.Nodes
	if !lock.UsesQuorum() {
		configured = configured[:1]
	}
	need := len(configured)/2 + 1
	var last lockState
	for _, e := range p.events {
		if !changes[e] {
			continue
		}
		s := lockState{since: e, nodes: p.timeline.At(e)}
		up, held := s.nodes.Up(s.nodes.Voters(configured)), false
		s.down = len(up) < need
		stored := slices.DeleteFunc(slices.Clone(leases), func(l *history.Lease) bool { return s.down || !l.Covers(e) })
		for _, key := range stored {
			copies := slices.DeleteFunc(slices.Clone(stored), func(other *history.Lease) bool { return !sameKey(key, other) })
			status := (&lockloss.Claim{States: p.timeline, Nodes: configured, Need: need, Copies: lockloss.CopiesOf(copies...)}).At(e)
			blocks := slices.Contains(up, key.Node) && (status.Held || sameKey(key, last.key) && !status.Free)
			if n := status.Serving; blocks && (n > s.copies || n == s.copies && len(key.TTLs) > len(s.key.TTLs)) {
				s.key, s.copies, held = key, n, status.Held
			}
		}
		if s.key != nil && !outdated(s.key, s.nodes.Election) {
			if s.hold = p.holdOf(s.key, e); !held {
				s.hold, s.lapsed = nil, s.hold != nil
			}
		}
		if s.down != last.down || s.copies != last.copies || s.hold != last.hold || s.key != nil && !sameKey(s.key, last.key) || e == s.nodes.Election {
			states, last = append(states, s), s
		}
	}
	return states
}

// A tenure is the time for which one key keeps others out, either under one hold or under none.
type tenure struct {
	lockState  // its last state
	from, to   trace.Time
	counts     []int // on how many nodes the key was, apart from brief changes
	everLapsed bool  // one of its states has lapsed
	ended      bool  // its loss has a label
}

// readLock draws the lock's row, and says how each key was lost.
func (p *storyPanel) readLock() {
	states, brief := p.lockStates(), p.brief()
	var tenures []*tenure
	var open *tenure // it lasts until now, or until an outage
	for i, s := range states {
		from, to := s.since.T, never
		if i+1 < len(states) {
			to = states[i+1].since.T
		}
		if s.down {
			p.addBar(lockRow, nobody, from, to, downBar, p.outageTexts(s)...)
			continue
		}
		same := open != nil && sameKey(s.key, open.key)
		lost := open != nil && (!same || s.lapsed && open.hold != nil)
		if s.since == s.nodes.Election {
			p.readElection(s)
		} else if lost && !open.ended && !states[i-1].down {
			p.readLoss(open, s.since)
		}
		if s.key == nil {
			open = nil
			continue
		}
		lingers := same && s.hold == nil && open.hold != nil && to-open.to < 3*brief && to-timeOf(open.hold.End) < 3*brief // until the release arrives
		if lingers {
			open.to = to
			continue
		}
		if !same || s.hold != open.hold || s.hold == nil && states[i-1].down {
			open = &tenure{from: from}
			tenures = append(tenures, open)
		}
		if open.lockState, open.to, open.everLapsed = s, to, open.everLapsed || s.lapsed; min(to, p.end)-from >= brief { // a command reaches the nodes one after another
			open.counts = append(open.counts, s.copies)
		}
	}
	for _, t := range tenures {
		if t.hold != nil {
			p.addHold(t)
		} else if min(t.to, p.end)-t.from >= brief {
			p.addUnheldKey(t)
		}
	}
}

// nodeCount returns the labels of the number of nodes that have had a key, longest first.
func (p *storyPanel) nodeCount(t *tenure) []string {
	first, last := t.copies, t.copies
	if n := len(t.counts); n > 0 {
		first, last = t.counts[0], t.counts[n-1]
	}
	var texts []string
	n, all := strconv.Itoa(last), strconv.Itoa(len(p.start.Clients[0].Nodes))
	if first != last {
		texts = append(texts, p.say("story.nodes.changed", "first", strconv.Itoa(first), "n", n, "of", all))
		n = strconv.Itoa(first) + "→" + n
	}
	return append(texts, p.say("story.nodes", "n", n, "of", all), p.words.Say("scene.of", "n", n, "of", all))
}

// ttlOf returns the label of a key's TTL if that explains the length of its bar, or else nil.
func (p *storyPanel) ttlOf(t *tenure) []string {
	key := t.key
	set := key.Start
	if set.After.Persistent() { // SETNX, and perhaps EXPIRE
		set = key.TTLs[len(key.TTLs)-1]
	}
	if set.After.Persistent() {
		return []string{p.words.Say("scene.slot.no-ttl"), p.words.Say("scene.no-ttl")}
	}
	length, expires := t.to.Sub(t.from), key.End != nil && key.End.Kind == trace.Expire && key.Origin == nil && set == key.TTLs[len(key.TTLs)-1]
	if off := length - set.TTL(); expires && max(off, -off) <= length/20 {
		return []string{p.say("ttl", "time", p.span(set.TTL()))}
	}
	return nil
}

// addHold draws one hold as one bar, and its renewals if it has needed them.
func (p *storyPanel) addHold(t *tenure) {
	who, lock := p.client(t.key.Owner), &p.start.Clients[0]
	b := p.addBar(lockRow, who, t.from, t.to, keyBar, p.ttlOf(t)...)
	if lock.UsesQuorum() {
		b.texts = p.nodeCount(t)
	}
	if b.badges, b.described = []int{who}, p.say("story.holds", "who", t.key.Owner); len(b.texts) > 0 {
		b.described = p.say("story.with", "what", b.described, "more", b.texts[0])
	} else {
		b.texts = []string{p.say("story.holds.short")}
	}
	if min(leaseEnd(t.key), p.end) <= t.from.Add(p.start.Clients[who].TTL) {
		return
	}
	for _, f := range t.key.TTLs {
		if f.Purpose == trace.ToExtend && t.from <= f.T && f.T < t.to && (!lock.UsesQuorum() || p.nodesRenewed(f) > len(lock.Nodes)/2) {
			p.addMark(lockRow, nobody, f.T, flagMark, "")
			c := p.addCause(f.T, plain, remark, p.say("story.renews"))
			c.who, c.described = who, p.say("story.renews.described", "who", t.key.Owner)
		}
	}
}

// nodesRenewed returns how many nodes accepted the renewal of which f is a part.
func (p *storyPanel) nodesRenewed(f *history.Effect) int {
	renewal, _ := trace.ParseMsg(f.Msg)
	nodes := map[trace.NodeID]bool{}
	for _, other := range p.h.Effects {
		if other.Purpose != trace.ToExtend || !other.OK || other.Who != f.Who {
			continue
		}
		if m, _ := trace.ParseMsg(other.Msg); m.Activity == renewal.Activity && m.Attempt == renewal.Attempt {
			nodes[other.Node] = true
		}
	}
	return len(nodes)
}

// addUnheldKey draws a key that keeps others out although nobody holds the lock.
func (p *storyPanel) addUnheldKey(t *tenure) {
	who, name := p.client(t.key.Owner), p.say("story.key.unowned")
	if who != nobody {
		name = p.say("story.key", "who", t.key.Owner)
	}
	text, more := p.say("story.unheld", "key", name), p.ttlOf(t)
	if t.everLapsed {
		text = p.say("story.with", "what", name, "more", p.say("story.no-quorum"))
	}
	if p.start.Clients[0].UsesQuorum() {
		more = p.nodeCount(t)
	}
	b := p.addBar(lockRow, who, t.from, t.to, unheldBar, text, name)
	if len(more) > 0 {
		b.texts = slices.Insert(b.texts, 0, p.say("story.with", "what", text, "more", more[0]))
	}
}

// readLoss labels the event that has ended a tenure, unless that is its release or a fault.
func (p *storyPanel) readLoss(t *tenure, e *trace.Event) {
	owner, r, at := t.key.Owner, remark, max(lockloss.TimeOf(p.events, e), t.from)
	t.to = min(t.to, at)
	working := t.hold != nil && p.working(owner, at)
	if working {
		r = effect
	}
	switch {
	case e.Kind == trace.Expire && t.hold != nil:
		p.addCause(at, plain, r, p.say("story.expires", "who", owner), p.say("expires"))
	case e.Kind == trace.Expire && t.to-t.from >= p.brief():
		p.addCause(at, plain, r, p.say("story.key.expires"), p.say("expires"))
	case e.Kind == trace.Exec && p.client(e.Who) != nobody && p.client(e.Who) != p.client(owner):
		p.addCause(at, fault, effect, p.say("story.deletes", "who", e.Who, "owner", owner))
	default:
		return
	}
	if t.ended = true; working {
		p.addMark(lockRow, p.client(owner), at, flagMark, "")
	}
}

// readElection says whether a new primary has the key of the client that holds the lock.
func (p *storyPanel) readElection(s lockState) {
	key, holder := "story.promoted.old", ""
	for _, h := range p.h.Holds {
		if lastsAfter(h, s.since) {
			holder = h.Start.Who
		}
	}
	if lost := holder != "" && s.hold == nil; !lost && p.readOldPrimary(s) {
		return
	}
	switch {
	case s.key == nil:
		key = "story.promoted.empty"
	case s.hold != nil:
		key = "story.promoted.key"
	case holder != "":
		key = "story.promoted.without"
	}
	args := []string{"node", string(s.nodes.Primary), "who", holder}
	p.addCause(s.since.T, plain, effect, p.say(key, args...), p.say(key+".short", args...))
	p.addMark(lockRow, nobody, s.since.T, stopMark, "")
}

// outageTexts returns the labels of a period in which no lock can be granted.
func (p *storyPanel) outageTexts(s lockState) []string {
	stored := func(l *history.Lease) bool { return l.Key == p.start.Clients[0].Key && l.Covers(s.since) }
	switch replicas := s.nodes.Replicas(); {
	case p.start.Clients[0].UsesQuorum():
		return []string{p.say("story.no-quorum")}
	case s.nodes.Blocker() == availability.NoSentinel:
		return []string{p.say("story.not-promoted", "node", string(replicas[0])), p.say("story.no-primary")}
	case s.nodes.Primary != "":
		return []string{p.say("story.no-primary")}
	case p.start.Nodes[0].Fsync == trace.FsyncAlways && slices.ContainsFunc(p.h.Leases, stored):
		return []string{p.say("story.down.saved"), p.say("story.down")}
	}
	return []string{p.say("story.down.no-lock"), p.say("story.down")}
}
