package animation

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"lockstep/sim/trace"
	"lockstep/web/picture/labels"
	"lockstep/web/playback/pacing"
	"lockstep/web/playground/shop"
)

const (
	narrowGate       = 200 // the width up to which a gate has no room for a sentence
	loweredGate      = 8   // the height of a gate's bar before it rises
	minVerdictHeight = 28  // a bar must be taller than this to have a text
	gateStop         = 11  // how far above the end of its wire a request stops at a gate
)

// checksRequests reports whether a resource has a guard that looks at what the clients send.
func checksRequests(r *trace.ResourceState) bool {
	return labels.Guarded(r) && !labels.IgnoresTokens(r)
}

// blocked reports whether a guard stopped a read or a write.
func blocked(e *trace.Event) bool { return e != nil && (!e.OK || e.Why != "") }

// rejected returns a client's last request if the resource stopped it, or nil.
func (f *Frame) rejected(c *trace.ClientState) *trace.Event {
	if shop.In(f.state) && c.Belief != nil && c.Phase != trace.PhaseWrite {
		return nil // it has gone on to its next order
	}
	if e := f.lastAccess(c); blocked(e) && f.state.Resource(e.Resource) != nil {
		return e
	}
	return nil
}

// gate draws the guard above a resource, as a bar across the clients' wires.
//
// With fencing, for example, the bar is low until the first token arrives. It then rises and shows the
// highest token. It parts in the middle to let token 33 through, and stays shut for token 32, showing "32 < 33".
func (f *Frame) gate(r *trace.ResourceState) {
	b := f.boxes[r.ID]
	f.part("gate", r.ID, "")
	defer f.End()
	f.stroke("wire", straight(point{b.midX(), b.y - gateHeight}, point{b.midX(), b.y}), 1)

	reaches := func(x *pacing.Flight) bool { return x.To == r.ID }
	if f.opts.Moment.Telling.Authored() && !slices.ContainsFunc(f.opts.Moment.Script.Flights, reaches) {
		return // the gate has no part in the author's story
	}
	if !checksRequests(r) {
		f.gateOutline(r, b)
		return
	}

	height := mix(loweredGate, gateHeight-6, f.raised(r))
	bar := box{b.x, b.y - 6 - height, b.w, height}
	open := f.opening(r)
	if height == loweredGate {
		f.loweredGateLabel(r, bar, 1-open)
	}

	f.group("solid ink", 1)
	defer f.close()
	if open > .01 {
		half := bar.w/2 - min(56, bar.w/3)*open
		f.rect("tag-body", box{bar.x, bar.y, half, height}, 4)
		f.rect("tag-body", box{bar.right() - half, bar.y, half, height}, 4)
		return
	}
	f.reserve(bar.grow(-1))
	f.rect("tag-body", bar, min(10, height/2))
	if height > minVerdictHeight {
		f.verdict(r, bar)
	}
}

// gateOutline draws an empty slot above the box b of a resource that checks nothing.
func (f *Frame) gateOutline(r *trace.ResourceState, b box) {
	text := labels.Say("motion.no-check")
	if labels.IgnoresTokens(r) {
		text = labels.GuardState(r)
	}

	f.rect("slot", box{b.x, b.y - 14, b.w, loweredGate}, loweredGate/2)
	if b.w > narrowGate {
		f.say("muted", b.x+2, b.y-26, b.w/2-6, text)
	}
}

// loweredGateLabel draws the shield and the guard's state above a bar that has yet to rise.
func (f *Frame) loweredGateLabel(r *trace.ResourceState, bar box, alpha float64) {
	text := labels.GuardState(r)
	if r.Guard == "fencing" {
		text = labels.Say("scene.pod.no-token-yet")
	}

	f.group("", alpha)
	f.icon("ink", labels.IconShield, bar.x+9, bar.y-13, 1)
	if bar.w > narrowGate {
		f.say("muted", bar.x+21, bar.y-13, bar.w/2-24, text)
	}
	f.close()
}

// raised returns how far a gate has risen, from 0 to 1. It rises when it has something to compare with.
func (f *Frame) raised(r *trace.ResourceState) float64 {
	const riseTime = 700
	switch {
	case r.Guard == "compare-and-set" && len(f.state.Resources) == 1:
		isFirstWrite := func(e *trace.Event) bool { return e.Kind == trace.Write && e.OK && e.Version == 1 }
		if first := f.state.Latest(isFirstWrite); first != nil {
			return f.ageOf(first).grown(riseTime)
		}
		return float64(min(r.Version, 1))

	case r.Guard == "fencing":
		if slices.ContainsFunc(f.state.Clients, func(c trace.ClientState) bool { return c.Fence == trace.FenceResource }) {
			return float64(min(r.Fence, 1)) // the history has no event for the issue of a token
		}
		for _, e := range f.state.History {
			if e.Resource == r.ID && isAccess(e) && (e.Fence > 0 || blocked(e)) {
				return f.ageOf(e).grown(riseTime)
			}
		}
		return float64(min(r.Fence, 1))
	}
	return 1
}

// hasArrived reports whether x has reached the machine or resource id, and has an effect there.
func (f *Frame) hasArrived(x *pacing.Flight, id string) bool {
	return x.To == id && x.Effect != nil && f.reached(x.End)
}

// opening returns how far a gate has parted to let a request through, from 0 to 1.
func (f *Frame) opening(r *trace.ResourceState) float64 {
	for _, x := range slices.Backward(f.flights) {
		if f.hasArrived(x, r.ID) && !blocked(x.Effect) {
			opened := ease((f.after(x.Decided-pacing.PassTime) + 150).over(250))
			closed := f.after(x.Decided).grown(250)
			return opened * (1 - closed)
		}
	}
	return 0
}

// requestAtGate returns the request that a gate is checking, and the time since its arrival. Without
// one, it returns the resource's last request if that was rejected, or else nil.
func (f *Frame) requestAtGate(r *trace.ResourceState) (*trace.Event, age) {
	for _, x := range slices.Backward(f.flights) {
		if f.hasArrived(x, r.ID) && !f.reached(x.Decided) {
			return x.Effect, f.after(x.End)
		}
	}
	if blocked(r.Last) {
		return r.Last, settled
	}
	return nil, settled
}

// verdict writes on a raised gate why it rejects a request, how two tokens compare, or what it knows.
func (f *Frame) verdict(r *trace.ResourceState, bar box) {
	request, sinceArrival := f.requestAtGate(r)
	decided := request != nil && request == r.Last
	comparesTokens := r.Guard == "fencing" && r.Fence > 0 && (request == nil || request.Fence > 0)

	x, y := bar.midX(), bar.midY()
	if bar.w > narrowGate {
		f.icon("", labels.IconShield, bar.x+22, y, 1.25)
	} else if request == nil || !comparesTokens {
		f.briefVerdict(r, bar, comparesTokens)
		return
	}

	switch {
	case decided && request.Why != trace.WhyStaleNumber:
		f.say("strong mid", x, y, bar.w-76, labels.BlockReason(request, r))
	case f.forgotKey(r):
		f.say("strong mid", x, y, bar.w-76, labels.Say("chart.key-forgotten"))
	case !comparesTokens:
		f.say("mid", x+12, y, bar.w-50, labels.GuardState(r))
	case request == nil:
		f.gateToken("strong", bar, x+18, r.Fence)
		f.say("end", x+10, y+1, bar.w/2-26, labels.Say("motion.highest"))
	default:
		f.comparison(bar, request.Fence, r.Fence, sinceArrival)
		if decided {
			f.rejectedNote(bar, r.Fence, f.ageOf(request))
		}
	}
}

// comparison writes a line such as "token 32 < 33". The request's token drops in first, and then the sign appears.
func (f *Frame) comparison(bar box, token, highest int64, sinceArrival age) {
	x := bar.midX()
	f.gateToken("strong", bar, x+18, highest)

	f.place("", point{0, -14 * (1 - sinceArrival.grown(250))}, 1, 0, sinceArrival.over(250))
	f.gateToken("strong end", bar, x-18, token)
	f.tokenWord(bar, x-24-TextWidth("strong token", strconv.FormatInt(token, 10)))
	f.close()

	sign := [...]string{"<", "=", ">"}[cmp.Compare(token, highest)+1]
	f.group("", (sinceArrival - 450).over(200))
	f.label("strong token mid", x, bar.midY(), sign)
	f.close()
}

// tokenWord names the numbers on a bar, if there is room between its shield and the x at which the word ends.
func (f *Frame) tokenWord(bar box, end float64) {
	const shieldWidth = 34
	text := labels.Say("motion.token")
	if room := end - bar.x - shieldWidth; f.fits("", room, text) {
		f.say("end", end, bar.midY()+1, room, text)
	}
}

// gateToken writes a fencing token on a bar, in large digits if they fit.
func (f *Frame) gateToken(class string, bar box, x float64, token int64) {
	text := labels.Literal(strconv.FormatInt(token, 10))
	if f.fits("strong token", bar.w/2-60, text) {
		class += " token"
	}
	f.say(class, x, bar.midY(), bar.w/2-24, text)
}

// rejectedNote fades in "rejected" to the right of the highest token, if there is room.
func (f *Frame) rejectedNote(bar box, highest int64, sinceRejection age) {
	text := labels.Say("scene.receipt.rejected")
	room := bar.w/2 - 36 - TextWidth("strong token", strconv.FormatInt(highest, 10))
	if f.fits("", room, text) {
		f.group("", sinceRejection.over(300))
		f.say("end", bar.right()-12, bar.midY(), room, text)
		f.close()
	}
}

// briefVerdict writes a narrow gate's highest token or its kind, or else draws only the shield.
func (f *Frame) briefVerdict(r *trace.ResourceState, bar box, comparesTokens bool) {
	text := labels.GuardState(r)
	if comparesTokens {
		text = labels.Say("scene.pod.token", "number", strconv.FormatInt(r.Fence, 10))
	}
	if f.fits("", bar.w-8, text) {
		f.say("mid", bar.midX(), bar.midY(), bar.w-8, text)
	} else {
		f.icon("", labels.IconShield, bar.midX(), bar.midY(), 1.25)
	}
}

func (f *Frame) bounces() {
	for i := range f.state.Clients {
		if e := f.rejected(&f.state.Clients[i]); e != nil {
			f.bounce(e)
		}
	}
}

// bounce throws a rejected request from the gate back towards its sender, where it stays.
func (f *Frame) bounce(e *trace.Event) {
	token := ""
	if e.Fence > 0 {
		token = strconv.FormatInt(e.Fence, 10)
	}
	text := f.fit("strong", maxPill, f.read.Access(e.Resource, e.Op, token))
	width := pillWidth(text)

	sender := f.boxes[e.Who]
	hit := f.wire(e.Who, e.Resource)[3]
	hit.y -= gateStop
	direction := math.Copysign(1, sender.midX()-hit.x-1) // -1 is to the left
	distance := max(math.Abs(sender.midX()-hit.x), 100)
	dx := f.inside(hit.x+direction*distance*1.1, width+8) - hit.x
	rise := min(72, hit.y-sender.bottom())

	// The cross and the pill reserve their final places, so that other labels stay put during the throw.
	const tiltedHeight = pillHeight + 8
	f.reserve(centered(hit, 18, 18))
	rest := f.freeSpot(width, tiltedHeight, point{hit.x + dx, hit.y - rise*.3})
	f.reserve(centered(rest, width, tiltedHeight))

	sinceRejection := f.ageOf(e)
	thrown := sinceRejection.grown(850)
	arc := curve{hit, {hit.x + dx*.15, hit.y - rise*.86}, {hit.x + dx*.7, hit.y - rise}, rest}.upTo(thrown)
	f.fixedPills++
	f.part("bounce", e.Who, f.who(e.Who).Class)
	f.stroke("tie rebound", arc, 1)
	f.withoutReserving(func() {
		f.sign("plain ink", labels.IconCross, hit, 10*sinceRejection.grown(250))
		f.place("", arc[3], 1, direction*8*thrown, 1)
		f.pill("plain", text, point{})
		f.close()
	})
	f.End()
}
