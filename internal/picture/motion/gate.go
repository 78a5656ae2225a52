package motion

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"lockstep/internal/picture/labels"
	"lockstep/internal/picture/pacing"
	"lockstep/internal/playground/shop"
	"lockstep/sim/trace"
)

// narrowGate is the width up to which a gate has no room for a sentence.
const narrowGate = 200

// checks reports whether a resource has a guard that looks at what the clients send.
func checks(r *trace.ResourceState) bool { return labels.Guarded(r) && !labels.IgnoresTokens(r) }

// blocked reports whether a guard stopped a read or a write.
func blocked(e *trace.Event) bool { return e != nil && (!e.OK || e.Why != "") }

// rejected returns a client's last request if the resource stopped it, or nil.
func (f *Frame) rejected(c *trace.ClientState) *trace.Event {
	if shop.In(f.st) && c.Belief != nil && c.Phase != trace.PhaseWrite {
		return nil // it has gone on to its next order
	}
	if e := f.lastAccess(c); blocked(e) && f.st.Resource(e.Resource) != nil {
		return e
	}
	return nil
}

// gate draws the guard above a resource. A fence lies low until it has seen a token. It opens,
// rises, compares, and stays on a rejection.
func (f *Frame) gate(r *trace.ResourceState) {
	const low = 8
	b := f.boxes[r.ID]
	f.part("gate", r.ID, "")
	defer f.End()
	f.stroke("wire", straight(point{b.midX(), b.y - gateHeight}, point{b.midX(), b.y}), 1)
	reaches := func(x *pacing.Flight) bool { return x.To == r.ID }
	if f.o.Moment.Telling.Authored() && !slices.ContainsFunc(f.o.Moment.Script.Flights, reaches) {
		return // it has no part in the author's story
	}
	if !checks(r) {
		text := labels.Say("motion.no-check")
		if labels.IgnoresTokens(r) {
			text = labels.GuardState(r)
		}
		f.rect("slot", box{b.x, b.y - 14, b.w, low}, low/2)
		if b.w > narrowGate {
			f.say("muted", b.x+2, b.y-26, b.w/2-6, text)
		}
		return
	}
	h := mix(low, gateHeight-6, f.raised(r))
	bar, open := box{b.x, b.y - 6 - h, b.w, h}, 0.
	request, a := r.Last, settled // what the gate has before it
	if !blocked(request) {
		request = nil
	}
	for _, x := range f.air {
		if x.To == r.ID && x.Effect != nil && f.after(x.End) >= 0 && !blocked(x.Effect) {
			open = ease((f.after(x.Decided-pacing.PassTime) + 150).over(250)) * (1 - f.after(x.Decided).grown(250))
		}
		if x.To == r.ID && x.Effect != nil && f.after(x.End) >= 0 && f.after(x.Decided) < 0 {
			request, a = x.Effect, f.after(x.End)
		}
	}
	if h == low {
		f.group("", 1-open)
		f.icon("ink", labels.IconShield, b.x+9, bar.y-13, 1)
		text := labels.GuardState(r)
		if r.Guard == "fencing" {
			text = labels.FirstTokens(f.st, r)
		}
		if b.w > narrowGate {
			f.say("muted", b.x+21, bar.y-13, b.w/2-24, text)
		}
		f.close()
	}
	f.group("solid ink", 1)
	defer f.close()
	if half := b.w/2 - min(56, b.w/3)*open; open > .01 {
		f.rect("tag-body", box{bar.x, bar.y, half, h}, 4)
		f.rect("tag-body", box{bar.right() - half, bar.y, half, h}, 4)
		return
	}
	f.take(bar.grow(-1))
	f.rect("tag-body", bar, min(10, h/2))
	if h > 28 {
		f.verdict(r, bar, request, a)
	}
}

// raised returns how far a gate has risen, from 0 to 1.
func (f *Frame) raised(r *trace.ResourceState) float64 {
	if r.Guard == "compare-and-set" && len(f.st.Resources) == 1 { // it has nothing to reject before the first write
		first := f.st.Latest(func(e *trace.Event) bool { return e.Kind == trace.Write && e.OK && e.Version == 1 })
		if first == nil {
			return float64(min(r.Version, 1))
		}
		return f.ageOf(first).grown(700)
	}
	if r.Guard != "fencing" {
		return 1
	}
	for _, e := range f.st.History {
		if e.Resource == r.ID && (e.Kind == trace.Write || e.Kind == trace.Read) && (e.Fence > 0 || blocked(e)) {
			return f.ageOf(e).grown(700)
		}
	}
	return float64(min(r.Fence, 1))
}

// verdict writes on a raised gate what it knows, or how a request that arrived a ago compares.
func (f *Frame) verdict(r *trace.ResourceState, bar box, request *trace.Event, a age) {
	x, y, decided := bar.midX(), bar.midY(), request != nil && request == r.Last
	if bar.w > narrowGate {
		f.icon("", labels.IconShield, bar.x+22, y, 1.25)
	}
	compares := r.Guard == "fencing" && r.Fence > 0 && (request == nil || request.Fence > 0)
	if bar.w <= narrowGate && (request == nil || !compares) {
		f.briefVerdict(r, bar, compares)
		return
	}
	if decided && request.Why != trace.WhyStaleNumber {
		f.say("strong mid", x, y, bar.w-76, labels.BlockReason(request, r))
		return
	} else if f.forgotKey(r) {
		f.say("strong mid", x, y, bar.w-76, labels.Say("chart.key-forgotten"))
		return
	} else if !compares {
		f.say("mid", x+12, y, bar.w-50, labels.GuardState(r))
		return
	}
	number := func(class string, x float64, n int64) {
		text := labels.Literal(strconv.FormatInt(n, 10))
		if f.fits("strong token", bar.w/2-60, text) {
			class += " token"
		}
		f.say(class, x, y, bar.w/2-24, text)
	}
	number("strong", x+18, r.Fence)
	if request == nil {
		f.say("end", x+10, y+1, bar.w/2, labels.Say("motion.highest"))
		return
	}
	f.place("", point{0, -14 * (1 - a.grown(250))}, 1, 0, a.over(250))
	number("strong end", x-18, request.Fence)
	f.close()
	f.group("", (a - 450).over(200))
	f.label("strong token mid", x, y, [...]string{"<", "=", ">"}[cmp.Compare(request.Fence, r.Fence)+1])
	f.close()
	room := bar.w/2 - 36 - TextWidth("strong token", strconv.FormatInt(r.Fence, 10))
	if text := labels.Say("scene.receipt.rejected"); decided && f.fits("", room, text) {
		f.group("", f.ageOf(request).over(300))
		f.say("end", bar.right()-12, y, room, text)
		f.close()
	}
}

// briefVerdict writes a narrow gate's highest token or its kind, or else draws only the shield.
func (f *Frame) briefVerdict(r *trace.ResourceState, bar box, compares bool) {
	text := labels.GuardState(r)
	if compares {
		text = labels.Say("scene.pod.token", "number", strconv.FormatInt(r.Fence, 10))
	}
	if f.fits("", bar.w-8, text) {
		f.say("mid", bar.midX(), bar.midY(), bar.w-8, text)
	} else {
		f.icon("", labels.IconShield, bar.midX(), bar.midY(), 1.25)
	}
}

func (f *Frame) bounces() {
	for i := range f.st.Clients {
		if e := f.rejected(&f.st.Clients[i]); e != nil {
			f.bounce(e)
		}
	}
}

// bounce throws a rejected request back towards its sender, where it stays.
func (f *Frame) bounce(e *trace.Event) {
	hit, a, token := f.wire(e.Who, e.Resource)[3], f.ageOf(e), ""
	hit.y -= 11
	if e.Fence > 0 {
		token = strconv.FormatInt(e.Fence, 10)
	}
	text, sender := f.fit("strong", maxPill, f.read.Access(e.Op, token)), f.boxes[e.Who]
	side := math.Copysign(1, sender.midX()-hit.x-1)
	d := f.inside(hit.x+side*max(math.Abs(sender.midX()-hit.x), 100)*1.1, pillWidth(text)+8) - hit.x
	rise, k := min(72, hit.y-sender.bottom()), a.grown(850)
	f.take(centered(hit, 18, 18))
	rest := f.spot(pillWidth(text), pillHeight+8, point{hit.x + d, hit.y - rise*.3}) // it is tilted
	f.take(centered(rest, pillWidth(text), pillHeight+8))
	arc := curve{hit, {hit.x + d*.15, hit.y - rise*.86}, {hit.x + d*.7, hit.y - rise}, rest}.upTo(k)
	f.part("bounce", e.Who, f.who(e.Who).Class)
	f.stroke("tie rebound", arc, 1)
	f.inPassing(func() {
		f.sign("plain ink", labels.IconCross, hit, 10*a.grown(250))
		f.place("", arc[3], 1, side*8*k, 1)
		f.pill("plain", text, point{})
		f.close()
	})
	f.End()
}
