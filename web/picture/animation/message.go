package animation

import (
	"cmp"
	"math"
	"slices"

	"lockstep/sim/trace"
	"lockstep/web/picture/labels"
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/walltime"
)

// maxPill is the width of the longest text on a message.
const maxPill = 150

// departure is how far along its route a message starts, which keeps it clear of its sender's text.
const departure = .07

// The size of a key that is being copied to a replica.
const copyWidth, copyHeight = 48, 28

// visible reports whether a message has left, and it or its mark is still there.
func (f *Frame) visible(x *pacing.Flight) bool {
	if !f.hasLeft(x) {
		return false
	}
	shown := !f.faded(x) || f.isMissingCopy(x) || f.awaited(x)
	return shown && f.has(x.From) && f.has(x.To)
}

// hasLeft reports whether a message that flies has left its sender.
func (f *Frame) hasLeft(x *pacing.Flight) bool {
	if !f.reached(x.Start) {
		return false
	}

	// At an author's stop, a message that is about to leave belongs to the next caption.
	justLeaving := f.after(x.Start) < 1
	return !justLeaving || (x.Seq < f.state.Seq && !f.opts.Moment.Telling.Authored())
}

// settlesAt returns when a message has landed, and a guard has checked it.
func settlesAt(x *pacing.Flight) walltime.Span {
	if x.Effect != nil {
		return x.Decided
	}
	return x.End
}

// faded reports whether the animation of a message's arrival or loss is over.
func (f *Frame) faded(x *pacing.Flight) bool {
	end := settlesAt(x)
	switch {
	case x.Lost:
		return f.after(end) >= age(millis(pacing.FallTime))
	case f.opts.Moment.Settled(end), x.Purpose == trace.ToRead && x.IsReply:
		return f.reached(end)
	}
	return f.after(end) >= 500
}

// awaited reports whether x is lost while its client still waits for the reply.
func (f *Frame) awaited(x *pacing.Flight) bool {
	return x.Lost && x.TimedOut > 0 && !f.reached(x.TimedOut)
}

// route returns the curve that a message follows: its wire, adjusted for where it lands.
func (f *Frame) route(x *pacing.Flight) curve {
	way := f.wire(x.From, x.To)
	if x.Twin != nil { // a request and its duplicate bow apart
		bow := 64 * float64(cmp.Compare(x.Seq, x.Twin.Seq))
		way[1].x += bow
		way[2].x += bow
	}

	end := &way[3]
	switch r := f.state.Resource(x.To); {
	case r != nil && labels.Guarded(r):
		end.y -= gateStop
	case r != nil:
		end.y = f.boxes[x.To].y
	case x.IsReply && x.Purpose == trace.ToRead:
		end.y += hang
	}
	return way
}

// position returns where a message is on its route. It stays between the two boxes, clear of their
// words, except for a vote, which drops from the end of its wire into its slot.
func (f *Frame) position(x *pacing.Flight) point {
	u := f.progress(x)
	at := f.route(x).at(u)
	upper, lower := f.boxes[x.From], f.boxes[x.To]
	if upper.y == lower.y && !f.isSentinel(x.From) {
		if at.y < upper.bottom()-1 && x.Purpose != trace.ToReplicate { // it flies straight from one node to the other
			const inset = 30
			at.x = max(min(upper.right(), lower.right())+inset, min(at.x, max(upper.x, lower.x)-inset))
		}
		return at
	}
	if upper.y > lower.y {
		upper, lower = lower, upper
	}

	at.y = max(at.y, upper.bottom()+hang)
	if c := f.voter(x); c != nil {
		slot, _ := f.slot(c, trace.NodeID(x.From))
		at.y += (slot.y - lower.y) * ease(clamp(3*u-2))
		return at
	}
	if upper.y < lower.y {
		at.y = min(at.y, lower.y-hang)
	}
	return at
}

// progress returns how far along its route a message is, from 0 to 1.
func (f *Frame) progress(x *pacing.Flight) float64 {
	duration := millis(x.Takes())
	u := mix(departure, 1, ease(f.after(x.Start).over(duration)))

	if x.Slow && !x.Lost { // it flies halfway, waits, and flies on
		if x.Twin != nil { // it keeps up with its twin until halfway
			u = min(2*u, 1)
		}
		secondHalf := ease(f.after(x.End - x.Takes()).over(duration))
		return u/2 + secondHalf/2
	}

	// A ping also ends halfway, because the wires of the sentinels meet at the node.
	recipient := f.state.Node(trace.NodeID(x.To))
	lostOnTheWay := x.Lost && (x.Slow || recipient == nil || !recipient.Down)
	if lostOnTheWay || x.Purpose == pacing.ToPing {
		return u / 2
	}
	return u
}

// isRefusal reports whether x tells a client that the lock is not its own.
func isRefusal(x *pacing.Flight) bool {
	aboutLock := x.Purpose == trace.ToAcquire || x.Purpose == trace.ToExtend || x.Purpose == trace.ToRelease
	return aboutLock && x.IsReply && !x.OK
}

// tone returns the color class of a message. Most have that of the client on whose behalf they travel.
func (f *Frame) tone(x *pacing.Flight) string {
	deniedVote := x.Purpose == trace.ToVote && x.IsReply && !x.OK
	if x.Purpose == pacing.ToPing || deniedVote || isRefusal(x) {
		return "edge"
	}
	if owner := f.who(x.Owner); owner.Index >= 0 {
		return owner.Class
	}
	return "ink"
}

// trails draws the way that each message has come, unless the wire of an exchange shows that.
func (f *Frame) trails() {
	f.part("trails", "", "")
	for _, x := range f.flights {
		if x.Purpose != trace.ToReplicate && !f.inExchange(x) {
			f.stroke("tie aside "+f.tone(x), f.route(x).upTo(f.progress(x)), 1-f.after(x.End).over(240))
		}
	}
	for _, p := range f.pending {
		if !f.Dense() {
			f.stroke("wire", f.wire(p.From, p.To), 1)
		}
	}
	f.End()
}

// A pose says where and how a message is drawn. With an alpha of 0, it is not drawn at all.
type pose struct {
	at           point
	scale, alpha float64
}

// messages draws the pills of the exchanges, and then the messages. The latest message comes last, because
// a browser restyles the whole picture when a part is inserted before another.
func (f *Frame) messages() {
	f.pills()
	for _, x := range f.flights {
		f.message(x)
	}
}

// message draws a message in the air, at a gate, fading into its recipient, or lost.
func (f *Frame) message(x *pacing.Flight) {
	onRoute := f.position(x)
	if x.Lost && f.reached(x.End) {
		f.loss(x, onRoute)
		return
	}

	p := f.poseOf(x, onRoute)
	if p.alpha <= 0 {
		return
	}
	if !x.Slow && x.Purpose != trace.ToReplicate && f.boxes[x.From].y != f.boxes[x.To].y {
		p.at = f.swerve(f.extent(x).moved(p.at), f.route(x).at(.5).x)
	}
	at, rests := f.avoidLabels(x, p.at)
	if f.iconOnly(x) {
		p.alpha *= f.clearOfPills(at)
	}
	if f.places != nil {
		f.places[x.Msg] = at
	}

	waitsHalfway := x.Slow && f.reached(x.Start+x.Takes()) && f.after(x.End-x.Takes()) <= 0
	f.part("msg", x.Msg, "packet "+f.tone(x))
	defer f.End()
	f.withoutReserving(func() {
		f.moving(at)
		f.place("", point{0, .1}, p.scale, 0, p.alpha)
		f.body(x)
		if waitsHalfway && f.showsHourglass(x) {
			f.sign("amber", labels.IconSlow, point{pillWidth(f.text(x))/2 + 1, -4}, 8)
		}
		f.close()
		f.close()
	})

	if rests {
		f.reserve(f.extent(x).moved(at))
	}
	if waitsHalfway && x.Purpose == trace.ToReplicate {
		text := f.fit("", minRoute, labels.Say("motion.replicate"))
		f.floatText("muted", text, point{at.x, at.y + 24}, point{at.x, at.y - 24})
	}
}

// poseOf returns the pose of a message that is at a point of its route. It changes once the message has landed.
func (f *Frame) poseOf(x *pacing.Flight, at point) pose {
	p := pose{at: at, scale: 1, alpha: 1}
	if !f.reached(x.End) {
		return p
	}

	switch {
	case blocked(x.Effect) && f.state.Resource(x.To) != nil: // it waits at the gate, until bounce takes over
		if f.reached(x.Decided) {
			p.alpha = 0
		}
	case x.Effect != nil && x.Decided > x.End: // it sinks through the gate
		passed := ease(f.after(x.Decided - pacing.PassTime).over(millis(pacing.PassTime)))
		p.at.y = mix(at.y, f.boxes[x.To].y-hang, passed)
		if f.reached(x.Decided) {
			p.alpha = 0
		}
	case f.voter(x) != nil, f.inExchange(x) && !f.iconOnly(x): // its slot or its exchange's pill takes over
		p.alpha = 0
	default: // it shrinks into its recipient
		faded := f.after(x.End).over(160)
		p.scale = 1 - faded/2
		p.alpha = 1 - faded
	}
	return p
}

// showsHourglass reports whether a message has an hourglass beside it while it waits.
func (f *Frame) showsHourglass(x *pacing.Flight) bool {
	return x.Slow && !f.iconOnly(x) && x.Twin == nil && x.Purpose != trace.ToReplicate
}

// extent returns the space that a message takes around the origin.
func (f *Frame) extent(x *pacing.Flight) box {
	if x.Purpose == trace.ToReplicate {
		return centered(point{}, copyWidth, copyHeight)
	}
	if f.iconOnly(x) {
		return centered(point{}, 22, 22)
	}

	b := centered(point{}, pillWidth(f.text(x)), pillHeight)
	if f.showsHourglass(x) {
		b.w += 9
	}
	return b
}

// avoidLabels moves a message from a point of its route, so that it covers no label where it rests:
// halfway, or in a still. It also reports whether the message is at rest.
func (f *Frame) avoidLabels(x *pacing.Flight, at point) (_ point, rests bool) {
	b := f.extent(x)

	// dodge applies a share of the move that the message needs at its resting place. The share
	// grows to 1 as the message gets there, so that it does not jump.
	dodge := func(restingPlace point, share float64) {
		if share > 0 && len(f.flights) <= maxNamed {
			move, _ := f.clearance(b.moved(restingPlace))
			at = between(at, at.plus(move), share)
			rests = rests || share > .999
		}
	}

	if x.Slow {
		dodge(f.route(x).at(.5), 1-math.Abs(2*f.progress(x)-1))
	}

	moment := f.opts.Moment
	wasInStill := moment.Settled(x.Start) || x.Start <= moment.Since
	if moment.Still {
		dodge(at, 1)
	} else if wasInStill && !rests { // it returns to its route as playback starts
		dodge(at, 1-f.after(moment.Since).over(300))
	}

	at.x = f.inside(at.x+b.midX(), b.w) - b.midX()
	return at, rests
}

// iconOnly reports whether a message is an icon without words, because it is one of many, or
// because its words are in the pill of its exchange.
func (f *Frame) iconOnly(x *pacing.Flight) bool {
	amongRivals := len(f.subject.exchanges) > 1 // their pills would meet
	joinsPill := x.IsReply && !x.Lost
	if !x.Slow && (amongRivals || joinsPill) && f.inExchange(x) {
		return true
	}

	switch x.Purpose {
	case trace.ToAcquire, trace.ToRelease, trace.ToExtend:
		return x.Fan || f.voter(x) != nil || len(f.state.Clients) > 4
	case trace.ToVote: // the requests leave from one point, so only the one in front has words
		inFront := f.flights[slices.Index(f.flights, x)+1:]
		return x.IsReply || slices.ContainsFunc(inFront, func(other *pacing.Flight) bool { return other.From == x.From })
	}
	return false
}

// text returns the words on a message.
func (f *Frame) text(x *pacing.Flight) string {
	return f.fit("strong", maxPill, f.read.Flight(x, f.opts.Technical))
}

// body draws a message around the origin. Requests are solid, and replies are outlined.
func (f *Frame) body(x *pacing.Flight) {
	switch {
	case x.Purpose == trace.ToReplicate:
		f.copyOfKey(x.Owner)
	case f.iconOnly(x):
		f.messageIcon(x)
	case x.IsReply:
		f.pill("plain", f.text(x), point{})
	default:
		f.pill("solid", f.text(x), point{})
	}
}

// messageIcon draws a message as a sign around the origin. A vote has the size of its slot.
func (f *Frame) messageIcon(x *pacing.Flight) {
	radius := 12.
	if c := f.voter(x); c != nil {
		_, radius = f.slot(c, trace.NodeID(x.From))
	}

	class, icon := "solid", labels.IconLocked
	switch {
	case x.IsReply && x.OK:
		icon = labels.IconCheck
	case isRefusal(x), x.IsReply && x.Purpose == trace.ToVote:
		class, icon = "plain", labels.IconCross
	case x.IsReply: // an answer such as that to GET is neither a yes nor a no
		class, icon = "plain", ""
		radius = 6
	case x.Purpose == trace.ToRelease:
		icon = labels.IconUnlocked
	case x.Purpose == trace.ToVote:
		icon = labels.IconUnknown
	case x.Purpose == trace.ToExtend:
		icon = labels.IconPulse
	}
	f.sign(class, icon, point{}, radius)
}

// loss marks where a message was lost. One that has been waiting there falls away.
func (f *Frame) loss(x *pacing.Flight, at point) {
	fallen := f.after(x.End).over(900)
	if f.opts.Moment.Settled(x.End) {
		fallen = 1
	}

	f.part("msg", x.Msg, "packet lost "+f.tone(x))
	defer f.End()
	switch {
	case x.Purpose == trace.ToReplicate:
		at = f.lostCopy(x, at, fallen)
	case x.IsReply: // the node has run the command, although the client cannot know that
		text := f.fit("strong", maxPill, labels.Say("scene.lost", "name", f.text(x)))
		f.float("amber", text, at)
	default:
		f.floatSign("amber", labels.IconCross, at, 10)
	}

	if x.Slow && fallen < 1 {
		f.place("", point{at.x, at.y + 64*fallen*fallen}, 1, 32*fallen*fallen, 1-fallen*fallen*fallen)
		f.withoutReserving(func() { f.body(x) })
		f.close()
	}
}

// lostCopy draws a crossed-out outline near a point, for a key that never reached its replica, and returns
// its center. The outline and then its label fade in as fallen goes from 0 to 1.
func (f *Frame) lostCopy(x *pacing.Flight, at point, fallen float64) point {
	var w, h float64 = copyWidth, copyHeight
	toLabel := point{0, 23}
	if f.bridged(x.From, x.To) { // a whole copy would hide the link, and its label goes to the outer side
		w, h = 18, 18
		toLabel = point{math.Copysign(72, at.x-f.width/2), 0}
		at.y -= 4 // clear of the client's wire below
	}
	at = f.freeSpot(w, h, at)
	f.reserve(f.extent(x).moved(at))

	f.group("warning", fallen*2)
	f.rect("slot missing", centered(at, w, h), 9)
	f.icon("", labels.IconCross, at.x, at.y, 1.2)

	reason := "motion.copy-lost"
	if f.state.Link(x.From, x.To).Cut {
		reason = "motion.link-cut"
	}
	f.group("", fallen*5-4)
	// With more than two replicas, the marks are too close for a label each.
	earlier := f.flights[:slices.Index(f.flights, x)]
	if len(f.nodes) <= 3 || !slices.ContainsFunc(earlier, f.isMissingCopy) {
		text := f.fit("strong", minRoute+4, labels.Say(reason))
		f.floatBetweenBoxes("toned strong", text, at.plus(toLabel), at.plus(point{toLabel.x, -toLabel.y}))
	}
	f.close()
	f.close()
	return at
}
