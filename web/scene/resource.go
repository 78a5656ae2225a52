package scene

import (
	"strconv"
	"strings"

	"lockstep/internal/picture/labels"
	"lockstep/internal/picture/timechart"
	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/thing"
)

// drawResource draws resource k with its outcome, the clients in its critical section, and its
// guard.
func (d *drawing) drawResource(k int) {
	r := &d.st.Resources[k]
	b := d.plan.resourceBox(k)
	class := "thing resource"
	if d.resourceInLastEvent(r) {
		class = "thing resource just"
	}
	d.beginCard(thing.Thing{Kind: thing.Resource, Name: r.ID}, "resource", class, b.X, b.Y)
	d.Rect("card", box{W: b.W, H: b.H}, 10*px)
	section := d.sectionBox(b)
	if d.isTall(b) {
		d.Literal("title", section.X, 25*px, section.W/2, r.ID)
	} else {
		class, x := d.headingAnchor("strong", b)
		d.Literal(class, x, 19*px, b.W-2*pad, r.ID)
	}
	if r.Kind != "" {
		d.drawOutcome(r, b, section)
	}
	d.Rect("room", section, 6*px)
	d.drawOccupants(r, section, d.hasViolation(k))
	if !d.hasViolation(k) {
		d.drawOccupancy(r, b.W/2, captionY(section), b.W-8*px)
	}
	if labels.Guarded(r) {
		d.drawGuard(r, b, section)
	}
	d.resourceTarget(k, b.W, b.H)
	d.End()
}

// resourceInLastEvent reports whether the last event is a read or write of r.
func (d *drawing) resourceInLastEvent(r *trace.ResourceState) bool {
	e := d.st.Last
	return e != nil && (e.Kind == trace.Read || e.Kind == trace.Write) && e.Resource == r.ID
}

// isTall reports whether a resource card with bounds b uses the tall form, as it does in a row
// of client cards.
func (d *drawing) isTall(b box) bool {
	return d.plan.vertical && !d.plan.resourcesAbove && b.H > 130*px
}

// outcomeHeight is the height of the outcome and its receipts on a short card.
const outcomeHeight = 40 * px

// drawOutcome draws a resource's outcome so far, with a receipt for each write.
func (d *drawing) drawOutcome(r *trace.ResourceState, b, section box) {
	o := labels.OutcomeOf(d.st, r)
	class, text := "strong", d.translate(o.Headline)
	if o.Damaged {
		class = "broken-text"
	}
	row := draw.At(section.X, section.Y-receiptHeight-3*px, section.W, receiptHeight)
	used := unit(len(o.Receipts))*receiptStep - 3*px
	if d.isTall(b) {
		row.W = min(used, max(section.W-timechart.TextWidth(text, 13*px, true)-4*px, receiptWidth))
		row.X = section.Right() - row.W
		d.Literal(class, section.X, 43*px, section.W-row.W, text)
		if !labels.Guarded(r) {
			d.Text("small muted end", section.Right(), 21*px, section.W/2-6*px, "scene.guard-none")
		}
	} else {
		class, x := d.headingAnchor(class, b)
		d.Literal(class, x, 35*px, b.W-2*pad+4*px, text)
		if d.plan.hasRails && used < row.W {
			row.X += (row.W - used) / 2
		}
	}
	d.receiptRow(o.Receipts, row)
}

// headingAnchor returns the class and x of a short card's headings. They are centered in the
// Narrow layout, where clients connect from above on both sides.
func (d *drawing) headingAnchor(class string, b box) (string, unit) {
	if d.plan.hasRails {
		return class + " mid", b.W / 2
	}
	return class, pad
}

// valueOf returns a resource's value, abbreviated for display.
func (d *drawing) valueOf(r *trace.ResourceState) string {
	if r.Kind == "file" {
		return strconv.Itoa(strings.Count(r.Value, "\n"))
	}
	if r.Kind == trace.ResourceCron && r.Version == 0 {
		return d.translate(labels.Say("scene.never-run"))
	}
	if known, ok := d.o.Words["scene."+r.Value]; ok && labels.Chargeable(r) {
		return known
	}
	return draw.Shorten(r.Value, 1250, false, 45*px)
}

// drawOccupants spaces out the badges of the clients in r's critical section. It reserves one
// extra position for a violation icon if hasIcon is set or their number is even; for an even
// number, that position is the center.
func (d *drawing) drawOccupants(r *trace.ResourceState, section box, hasIcon bool) {
	inside := d.labels.Occupants(r)
	positions, size := inside, draw.Small
	if section.H > 30*px {
		size = draw.Large
	}
	if inside%2 == 0 || hasIcon {
		positions++
	}
	k := 0
	for i := range d.st.Clients {
		c := &d.st.Clients[i]
		if !labels.InCriticalSection(c, r) {
			continue
		}
		who := draw.Identify(i, string(c.ID))
		if inside%2 == 0 && k == inside/2 {
			k++
		}
		x := section.X + section.W*unit(2*k+1)/unit(2*positions)
		d.S(`<g class="`)
		d.S(who.Class)
		d.S(`">`)
		if size == draw.Large && inside <= 2 && c.Belief != nil && c.Belief.Fence > 0 {
			text := strconv.FormatInt(c.Belief.Fence, 10)
			w := draw.TextWidth(text, 1150, true) + 16*px
			d.Ticket(draw.At(x+3*px, section.MidY()-9*px, w, 18*px), text)
			x -= 14 * px
		}
		d.Badge(&who, x, section.MidY(), size, false)
		d.S("</g>")
		k++
	}
}

func (d *drawing) drawOccupancy(r *trace.ResourceState, x, y, maxWidth unit) {
	d.OpenText("small muted mid", x, y)
	d.sayOccupancy(r)
	d.CloseText(maxWidth)
}

func (d *drawing) sayOccupancy(r *trace.ResourceState) {
	switch d.labels.Occupants(r) {
	case 0:
		d.Say("scene.nobody-inside")
	case 1:
		for i := range d.st.Clients {
			if c := &d.st.Clients[i]; labels.InCriticalSection(c, r) {
				d.Say("scene.inside", draw.Word("client", string(c.ID)))
			}
		}
	default:
		d.Say("scene.many-inside", draw.Count("n", d.labels.Occupants(r)))
	}
}

// drawGuard draws the guard's latest rejection, or else the highest fencing token it has seen
// or its type. A rejection is not red, since it violates no rule.
func (d *drawing) drawGuard(r *trace.ResourceState, b, section box) {
	row := draw.At(6*px, b.H-25*px, b.W-12*px, 19*px)
	if d.isTall(b) {
		row = draw.At(section.X, b.H-25*px, section.W, 20*px)
	}
	e := labels.OutcomeOf(d.st, r).Blocked
	switch {
	case e != nil && !e.OK && e.Fence > 0 && e.Fence < r.Fence:
		d.Rect("refused", row, 5*px)
		d.Text("small refused-text mid", row.MidX(), row.MidY()+4*px, row.W-2*px, "scene.refused-number",
			draw.Word("number", strconv.FormatInt(e.Fence, 10)), draw.Word("seen", strconv.FormatInt(r.Fence, 10)))
	case e != nil && !e.OK:
		d.Rect("refused", row, 5*px)
		d.Text("small refused-text mid", row.MidX(), row.MidY()+4*px, row.W-6*px, "scene.refused-write", draw.Word("client", e.Who))
	case e != nil && e.Kind == trace.Write && e.Why != "":
		d.Text("small strong mid", row.MidX(), row.MidY()+4*px, row.W, "scene.done-already")
	case labels.IgnoresTokens(r):
		d.Text("small strong mid", row.MidX(), row.MidY()+4*px, row.W, "scene.tokens-ignored.short")
	case r.Fence > 0:
		d.Text("small strong mid", row.MidX(), row.MidY()+4*px, row.W, "scene.has-seen", draw.Word("seen", strconv.FormatInt(r.Fence, 10)))
	default:
		d.Text("small muted mid", row.MidX(), row.MidY()+4*px, row.W, "scene.guard-"+r.Guard)
	}
}

// sectionBox returns the area that represents the critical section, relative to the card.
func (d *drawing) sectionBox(b box) box {
	if d.isTall(b) {
		return draw.At(12*px, 50*px, b.W-24*px, 46*px)
	}
	y := 26 * px
	if d.anyResource(func(r *trace.ResourceState) bool { return r.Kind != "" }) {
		y += outcomeHeight
	}
	return draw.At(8*px, y, b.W-16*px, 22*px)
}

// captionY returns the baseline of the caption below the critical section.
func captionY(section box) unit {
	if section.H > 30*px {
		return section.Bottom() + 17*px
	}
	return section.Bottom() + 13*px + half
}
