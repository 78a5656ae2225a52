package animation

import (
	"cmp"
	"slices"

	"lockstep/sim/analysis/belief"
	"lockstep/sim/analysis/livereading"
	"lockstep/sim/trace"
	"lockstep/web/picture/draw"
	"lockstep/web/picture/labels"
	"lockstep/web/playback/pacing"
	"lockstep/web/playground/shop"
)

// sentinel draws a sentinel: watching its primary, waiting for a reply, or suspecting that the primary is down.
func (f *Frame) sentinel(n *trace.NodeState) {
	id := string(n.ID)
	b := f.boxes[id]
	name := labels.Say("motion.sentinel", "node", id)
	f.part("node", id, "sentinel")
	defer f.End()

	if n.Down || f.read.Unknown(n) {
		icon := labels.IconBolt
		if f.read.Silent(n) {
			icon = labels.IconPause
		} else if !n.Down {
			icon = labels.IconUnknown
		}
		f.rect("card crashed", b, b.h/2)
		f.sign("amber", icon, point{b.x + 15, b.midY()}, 10)
		f.say("muted", b.x+29, b.midY(), b.w-44, name) // clear of the sign that restarts it
		return
	}

	f.rect("card", b, b.h/2)
	icon, tone := labels.IconEye, "edge"
	if p := f.namedPrimary(); p >= 0 && slices.Contains(f.nodes, p) {
		primary := &f.state.Nodes[p]
		suspects := slices.Contains(primary.Doubters, n.ID)
		f.monitoring(id, string(primary.ID), suspects)
		if suspects {
			icon, tone = labels.IconBlind, "amber"
		}
	}

	f.group(tone, 1)
	f.icon("", icon, b.x+16, b.midY(), 1)
	f.say("toned", b.x+29, b.midY(), b.w-32, name)
	f.close()
}

// monitoring draws the wire from a sentinel to its primary. The sentinel's box fills while its ping is
// unanswered, and turns amber once it suspects that the primary is down (SDOWN).
func (f *Frame) monitoring(sentinel, primary string, suspects bool) {
	b := f.boxes[sentinel]
	wire := f.wire(sentinel, primary)
	switch silence := f.silence(sentinel); {
	case suspects:
		f.stroke("wire faulty", wire, 1)
		f.group("amber", mix(.35, 1, f.since(trace.SDown, sentinel).over(300)))
		f.rect("tag-body", b, b.h/2)
		f.close()
	case silence > 0:
		f.stroke("wire faulty", wire, 1)
		f.rect("silence", box{b.x, b.y, mix(b.h, b.w, silence), b.h}, b.h/2)
	default:
		f.stroke("wire", wire, f.since(trace.Promote, primary).over(1000))
	}
}

// namedPrimary returns the index of the node to which the sentinels send clients, or -1.
func (f *Frame) namedPrimary() int {
	if old := livereading.StillNamed(f.state); old != "" {
		return slices.IndexFunc(f.state.Nodes, func(n trace.NodeState) bool { return n.ID == old })
	}
	return belief.Primary(f.state)
}

// silence returns how much of a sentinel's timeout has passed since its ping was lost, from 0 to 1.
func (f *Frame) silence(id string) float64 {
	for _, x := range f.opts.Moment.Script.Flights {
		if x.Purpose == pacing.ToPing && x.From == id && f.reached(x.End) && f.now <= x.Suspected {
			f.Until(f.now)
			return max(float64(f.now-x.T)/float64(max(x.Suspected-x.T, 1)), .01)
		}
	}
	return 0
}

// ballots draws the votes of each sentinel that suspects the primary.
func (f *Frame) ballots() {
	p := belief.Primary(f.state)
	if p < 0 {
		return
	}

	primary := &f.state.Nodes[p]
	for _, n := range f.sentinels {
		if id := string(n.ID); !n.Down && slices.Contains(primary.Doubters, n.ID) {
			f.part("ballot", id, "")
			if votes := f.electionVotes(id, primary); votes > 0 {
				f.ballot(f.boxes[id], votes)
			}
			f.End()
		}
	}
}

// electionVotes returns the votes of a sentinel in its latest election to lead the failover of a primary,
// or 0 if it has not stood for one.
func (f *Frame) electionVotes(id string, primary *trace.NodeState) (votes int) {
	for _, x := range f.opts.Moment.Script.Flights {
		if x.Purpose != trace.ToVote || x.Owner != id || x.T <= primary.Promoted {
			continue
		}
		switch {
		case !x.IsReply && f.after(x.Start) > 0:
			votes = 1 // its own
		case x.IsReply && x.OK && !x.Lost && f.reached(x.End):
			votes++
		}
	}
	return votes
}

// ballot draws a disc for each sentinel below a candidate's box, and checks one for each vote.
func (f *Frame) ballot(b box, votes int) {
	middle := float64(len(f.sentinels)-1) / 2
	for i := range f.sentinels {
		at := point{b.midX() + 19*(float64(i)-middle), b.bottom() + 6}
		if i < votes {
			f.sign("solid ink", labels.IconCheck, at, 7.5)
		} else {
			f.sign("plain edge", "", at, 7.5)
		}
	}
}

func (f *Frame) crowns() {
	for _, j := range f.nodes {
		if n := &f.state.Nodes[j]; f.read.Crowned(n) {
			f.crown(n)
		}
	}
}

// hopTime is how long a crown takes from the old primary to the new one, in milliseconds.
const hopTime = 1100

// crownLeaves reports whether the crown is still on its way out of a node's header.
func (f *Frame) crownLeaves(n *trace.NodeState) bool {
	_, sincePromotion := f.latest(func(e *trace.Event) bool { return e.Kind == trace.Promote && e.From == string(n.ID) })
	return sincePromotion < hopTime/2
}

// crown marks a primary. On a promotion, the crown hops over from the old primary, without its word.
func (f *Frame) crown(n *trace.NodeState) {
	const height = 21
	b := f.boxes[string(n.ID)]
	from := b
	progress := 1.
	promotes := func(e *trace.Event) bool { return e.Kind == trace.Promote && e.Node == n.ID }
	if e, sincePromotion := f.latest(promotes); e != nil {
		from = cmp.Or(f.boxes[e.From], b)
		progress = ease(sincePromotion.over(hopTime))
	}

	text := f.words.Say("scene.primary")
	width := TextWidth("", text) + 32
	if progress < 1 || width+36 > b.w {
		text, width = "", 24
	}

	hop := 4 * progress * (1 - progress) // 1 halfway, and 0 at both ends
	lift := min(32, b.y) * hop
	at := point{mix(from.right(), b.right(), progress) - width/2 - 5, b.y + 16 - lift}
	if b.w < crownedNode {
		at.y -= 20
	}

	f.part("crown", string(n.ID), "")
	f.reserve(centered(point{b.right() - width/2 - 5, at.y + lift}, width, height)) // where it lands
	f.withoutReserving(func() {
		f.place("solid ink", at, 1+.3*hop, 0, 1)
		f.rect("tag-body", centered(point{}, width, height), height/2.)
		f.icon("", labels.IconCrown, 12-width/2, -.1, .85)
		f.label("", 23-width/2, -.5, text)
		f.close()
	})
	f.End()
}

// copyOfKey draws a key on its way to a replica, around the origin.
func (f *Frame) copyOfKey(owner string) {
	f.rect("tinted", box{-24, -14, 48, 28}, 9)
	f.icon("", labels.IconLocked, -11, -.5, .9)
	f.badge(f.who(owner), 9, 0, draw.Small)
}

// isMissingCopy reports whether x is a key that was lost on its way to a replica, and that loss still
// matters: its sender is still a primary, and the key has not arrived in another way.
func (f *Frame) isMissingCopy(x *pacing.Flight) bool {
	if x.Purpose != trace.ToReplicate || !x.Lost {
		return false
	}

	// Among more than two nodes, the mark would be in the way of the consequences.
	recipientLeads := slices.ContainsFunc(f.nodes, func(j int) bool { return string(f.state.Nodes[j].Follows) == x.To })
	if len(f.nodes) > 2 && (len(f.state.Broken) > 0 || recipientLeads) {
		return false
	}

	// In a shop, the mark stays until that order is over.
	if c := f.state.Client(trace.ClientID(x.Owner)); c != nil && shop.In(f.state) {
		stillHolds := c.Belief != nil && c.Belief.Since.Sub(x.T) <= sameMoment
		return stillHolds || f.conflictsSince(x.Owner, x.T)
	}

	sender, recipient := f.state.Node(trace.NodeID(x.From)), f.state.Node(trace.NodeID(x.To))
	arrived := slices.ContainsFunc(recipient.Keys, func(k trace.HeldKey) bool { return k.Owner == x.Owner && k.Set > x.T })
	return sender.Role == trace.RolePrimary && !arrived
}
