package scene

import (
	"strconv"

	"lockstep/internal/picture/labels"
	"lockstep/sim/trace"
	"lockstep/web/draw"
)

const (
	receiptWidth  = 38 * px
	receiptHeight = 20 * px
	receiptStep   = receiptWidth + 3*px
)

// receiptRow draws unlabeled receipts in b, from left to right. If they do not all fit, it
// first omits their icons and then replaces the oldest with a count.
func (d *drawing) receiptRow(receipts []labels.Receipt, b box) {
	step := receiptStep
	if unit(len(receipts))*step > b.W+3*px {
		step = receiptHeight + 5*px
	}
	if fit := max(int((b.W+3*px)/step), 1); len(receipts) > fit {
		hidden := len(receipts) - fit + 1
		d.Literal("small muted mid", b.X+step/2-px, b.Y+14*px, receiptWidth, "+"+strconv.Itoa(hidden))
		receipts, b.X = receipts[hidden:], b.X+step
	}
	for i, x := range receipts {
		d.openReceipt(x, draw.At(b.X+unit(i)*step, b.Y, step-3*px, receiptHeight))
		d.S("</g>")
	}
}

// openReceipt opens a group and draws a receipt with the writer's badge and an icon for the
// write's result. The caller closes the group.
func (d *drawing) openReceipt(x labels.Receipt, b box) {
	who := d.owner(x.Event.Who)
	d.group("receipt " + string(x.Result) + " " + who.Class)
	d.Rect("slip", b, 5*px)
	d.Badge(&who, b.X+b.H/2+px, b.MidY(), draw.Small, false)
	if b.W < receiptWidth {
		return
	}
	mark := labels.IconCheck
	switch x.Result {
	case labels.WriteExcess:
		mark = labels.IconAlert
	case labels.WriteOverwritten:
		mark = labels.IconCross
	case labels.WriteBlocked:
		mark = labels.IconBlocked
	}
	d.Path("glyph", mark, b.Right()-b.H/2+px, b.MidY())
}

func (d *drawing) group(class string) { d.S(`<g class="` + class + `">`) }

// rescued reports whether r's guard rejected a request and protected the data. The lock itself
// may have failed, but there was no lost update, stale write, deadlock or broken guarantee.
func (d *drawing) rescued(r *trace.ResourceState) bool {
	for i := range d.st.Broken {
		e := &d.st.Broken[i]
		if e.Promised || e.Rule == trace.RuleLostUpdate || e.Rule == trace.RuleStaleWrite || e.Rule == trace.RuleDeadlock {
			return false
		}
	}
	o := labels.OutcomeOf(d.st, r)
	return o.Blocked != nil && !o.Damaged
}

// drawRescued marks a resource that survived violation e with a shield instead of a red frame.
func (d *drawing) drawRescued(resource string, e *trace.Event, b box) {
	section := d.sectionBox(b)
	d.begin("broken", resource, "rescued parting", b.X, b.Y)
	d.Path("shield", labels.IconShield, section.MidX(), section.MidY())
	d.Path("neq-bars", labels.IconCheck, section.MidX(), section.MidY())
	d.Text("strong mid", b.W/2, captionY(section), b.W-8*px, "scene.outcome.intact")
	if d.isTall(b) {
		d.drawWithCount("small muted mid", b.W/2, captionY(section)+17*px, b.W-8*px, ruleKey(e), d.otherRuleCount(e))
	}
	d.end()
}
