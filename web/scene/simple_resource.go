package scene

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/trace"
	"lockstep/web/draw"
)

const (
	guardHeight = 22 * px
	slipStep    = 26 * px
)

// targetHeight returns the height of the resource's card, without its guard. Above lanes it has two
// lines instead of three.
func (v *simpleView) targetHeight() unit {
	if v.o.Timeline != nil {
		return 2*slipStep + 6*px
	}
	return 3*slipStep + 6*px
}

// protected draws the resource: its guard on top, the outcome on the left and a receipt for
// each write on the right.
func (v *simpleView) protected() {
	if len(v.resourceAt) > 1 {
		v.compactResources()
		return
	}
	r, b := &v.st.Resources[0], v.target
	o := outcomeOf(v.st, r)
	class, headline := "protected", "headline strong"
	if o.damaged || v.violated(trace.RuleOverCapacity) {
		class, headline = "protected damaged", "headline strong harm"
	}
	v.Begin("resource", r.ID, class, b.X, b.Y)
	v.Rect("card", box{W: b.W, H: b.H}, 11*px)
	y := b.H - v.targetHeight()
	if guarded(r) {
		v.group("tag inked")
		bar := draw.At(-px, -px, b.W+2*px, guardHeight+px)
		v.Rect("tag-body", bar, 6*px)
		v.caption("", iconShield, bar, guardState(r))
		v.S("</g>")
	}
	icon := iconFile
	switch r.Kind {
	case "ledger":
		icon = iconDatabase
	case "provider":
		icon = iconCard
	case trace.ResourceCron:
		icon = iconClock
	case "stock":
		icon = iconStock
	}
	slips := draw.At(b.W*56/100, y, b.W*44/100-7*px, v.targetHeight())
	room, note, noteClass := slips.X-16*px, v.warning(r, &o), "harm"
	if note.key == "" && v.st.CapacityOf(r.ID) > 0 {
		note, noteClass = v.load(r), "muted"
	}
	if note.key == "" {
		note, noteClass = location(r), "muted"
	}
	switch name := v.truncate("", room-22*px, r.ID); {
	case v.o.Timeline == nil:
		if note.key == "" {
			y += 10 * px
		}
		v.Path("glyph", icon, 21*px, y+18*px)
		v.label("", 35*px, y+18*px, name)
		v.phrase(headline, 13*px, y+44*px, room, o.headline)
		v.phrase(noteClass, 13*px, y+67*px, room, note)
	case note.key == "" || r.Kind == "ledger" && noteClass == "muted":
		v.Path("glyph", icon, 21*px, y+16*px)
		v.label("", 35*px, y+16*px, name)
		v.phrase(headline, 13*px, y+40*px, room, o.headline)
	default: // the note takes the place of the name
		v.phrase(noteClass, 13*px, y+16*px, room, note)
		v.phrase(headline, 13*px, y+40*px, room, o.headline)
	}
	v.slips(o.receipts, slips)
	v.End()
}

func guardState(r *trace.ResourceState) wording {
	switch {
	case ignoresTokens(r):
		return say("scene.tokens-ignored")
	case r.Kind == "provider": // a provider can forget idempotency keys, so its version does not count them
		return say("scene.keys-only")
	case r.Guard == "fencing" && r.Fence > 0:
		return say("scene.fence-at", "seen", strconv.FormatInt(r.Fence, 10))
	case r.Guard == "fencing":
		return say("scene.fence-unused")
	case r.Guard == "idempotency-key" && r.Version > 1: // each key is applied once
		return say("scene.keys-seen", "n", strconv.FormatInt(r.Version, 10))
	}
	return say("scene.guard-" + r.Guard)
}

// warning names a problem that the outcome does not show.
func (v *simpleView) warning(r *trace.ResourceState, o *outcome) wording {
	violated := v.violated
	switch {
	case violated(trace.RuleOverCapacity) && v.occupantCount(r) > v.st.CapacityOf(r.ID):
		return v.load(r)
	case violated(trace.RuleOverCapacity):
		return say("scene.over-capacity")
	case violated(trace.RuleReaderWrites):
		return say("scene.reader-writes")
	case violated(trace.RuleCircularWait):
		return say("scene.circular-wait")
	case o.damaged:
	case r.Guard == "fencing" && violated(trace.RuleStaleWrite):
		return say("scene.outcome.stale")
	case o.blocked != nil:
	case violated(trace.RuleDeadlock):
		return say("scene.deadlock")
	case violated(trace.RuleLostUpdate):
		return say("scene.lost-update")
	case v.occupantCount(r) > 1 && violated(trace.RuleMutualExclusion):
		return say("scene.outcome.at-once", "n", strconv.Itoa(v.occupantCount(r)))
	}
	return wording{}
}

func (v *simpleView) slips(receipts []receipt, b box) {
	if slipRows := int(b.H / slipStep); len(receipts) > slipRows { // several per row, without labels; any excess goes in the first row
		perRow := int((b.W + 3*px) / receiptStep)
		n := max(perRow, len(receipts)-(slipRows-1)*perRow)
		for b.Y += 6 * px; len(receipts) > 0; b.Y += slipStep {
			n = min(n, len(receipts))
			v.receiptRow(receipts[:n], b)
			receipts, n = receipts[n:], perRow
		}
		return
	}
	slip := draw.At(b.X, b.MidY()-unit(max(len(receipts), 1))*slipStep/2+px, b.W, slipStep-3*px)
	for _, x := range receipts {
		v.openReceipt(x, slip)
		v.phrase("", slip.X+28*px, slip.MidY(), slip.W-46*px, say(x.label))
		v.S("</g>")
		slip.Y += slipStep
	}
}

// resourceReply labels client i's line to the resource with what it read, or shows that the
// guard rejected its request.
func (v *simpleView) resourceReply(i int) {
	c := &v.st.Clients[i]
	e := v.lastAccess(c)
	if e == nil || v.crowd || v.observed() || len(v.resourceAt) > 1 {
		return
	}
	r := &v.st.Resources[0]
	lane, room := v.resourceLane(i, 0), v.podAt[i].W-12*px
	switch {
	case v.bounced(c):
		v.Begin("bounce", string(c.ID), "parting "+draw.ClassOf(i), 0, 0)
		v.bounce(lane, v.fit("", room-30*px, blockReason(e, r)))
		v.End()
	case e.Kind == trace.Read && v.st.CapacityOf(r.ID) == 0 && !c.Down && !v.writing(c) && !v.aborted(c):
		at := lane.at(4500)
		v.Begin("read", string(c.ID), draw.ClassOf(i), 0, 0)
		v.pill("plain", at.x, at.y, v.fit("", room, readResult(r, e.Value)))
		v.End()
	}
}

func (v *simpleView) lastAccess(c *trace.ClientState) *trace.Event {
	return v.st.Latest(func(e *trace.Event) bool {
		return e.Who == string(c.ID) && (e.Kind == trace.Read || e.Kind == trace.Write)
	})
}

// bounced reports whether c's last request is drawn as rejected by the guard.
func (v *simpleView) bounced(c *trace.ClientState) bool {
	e := v.lastAccess(c)
	return !v.crowd && e != nil && (!e.OK || e.Why != "")
}

// bounce draws an arrow that hits the guard and rebounds, with the reason beside it.
func (v *simpleView) bounce(l segment, reason string) {
	w := v.width("", reason) + 14*px
	x := l.to.x - (w+34*px)/2 + 4*px
	v.Line("tether", x, l.from.y, x, l.to.y-22*px)
	v.Path("tether", "M0-22Q0-10 5-2Q10-17 25-19M19-24 26-19 20-13", x, l.to.y)
	v.pill("inked", x+30*px+w/2, l.to.y-19*px, reason)
}

// aborted reports whether c left the critical section before finishing its work.
func (v *simpleView) aborted(c *trace.ClientState) bool {
	e := v.lastBy(c, trace.Leave)
	return !c.Inside && e != nil && e.Why != ""
}

// writing reports whether a write from c is in the network or was lost there.
func (v *simpleView) writing(c *trace.ClientState) bool {
	return slices.ContainsFunc(v.st.Messages, func(m trace.Message) bool { return m.From == string(c.ID) && m.Purpose == trace.ToWrite })
}

func readResult(r *trace.ResourceState, value string) wording {
	switch lines := strings.Count(value, "\n"); {
	case chargeable(r):
		return say("scene.read." + value)
	case r.Kind == trace.ResourceCron:
		return say("scene.read.cron")
	case r.Kind == "stock":
		return say("scene.read.stock", "n", value)
	default:
		return say([]string{"scene.read.empty", "scene.read.line", "scene.read.lines"}[min(lines, 2)], "n", strconv.Itoa(lines))
	}
}
