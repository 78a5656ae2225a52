package scene

import (
	"strconv"

	"lockstep/internal/picture/labels"
	"lockstep/internal/picture/motion"
	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/thing"
)

// hitMargin is how far a hit target extends beyond its object. The focus ring is drawn there.
const hitMargin = 4 * px

// minTouchSize keeps a hit target at least 44 px across when the picture is scaled down slightly.
const minTouchSize = 46 * px

// drawTargets adds a hit target over each selectable object of a frame.
func (d *drawing) drawTargets(frame *motion.Frame) {
	for _, t := range frame.Targets() {
		fleeting := d.o.Passing && frame.Dense() && t.Thing.Kind == thing.Msg && t.Thing != d.o.Held
		if !fleeting {
			d.drawTarget(t, func() { d.sayThing(t.Thing) })
		}
	}
}

// drawTarget adds a hit target. Its position is a slot, so it keeps the focus while it moves.
func (d *drawing) drawTarget(t motion.Target, label func()) {
	name, class := t.Thing.String(), "target"
	if t.Thing == d.o.Held {
		class += " selected"
	}
	w, h := max(t.Box.W+2*hitMargin, minTouchSize), max(t.Box.H+2*hitMargin, minTouchSize)
	d.Begin("target", name, class, 0, 0)
	d.S(`<g data-slot="move"`)
	d.Slot(draw.Move, func(trace.Time) (x, y unit) { return t.Box.MidX(), t.Box.MidY() })
	d.S(">")
	d.OpenHit(name, draw.At(-w/2, -h/2, w, h), 14*px)
	label()
	d.CloseHit()
	d.S("</g>")
	d.End()
}

// sayThing writes a hit target's label. It names the object and its state, and changes only at events.
func (d *drawing) sayThing(t thing.Thing) {
	switch t.Kind {
	case thing.Client:
		d.sayClient(d.st.Client(trace.ClientID(t.Name)))
	case thing.Node:
		d.sayNode(t.Name)
	case thing.Resource:
		d.sayResource(d.st.Resource(t.Name))
	case thing.Msg:
		d.sayMessage(d.st.Message(t.Name))
	case thing.Link:
		d.sayLink(d.st.Link(t.Name, t.To))
	}
}

func (d *drawing) sayClient(c *trace.ClientState) {
	d.Say("scene.client", draw.Word("client", string(c.ID)))
	d.S(": ")
	d.sayClientState(c)
	if c.Belief != nil && c.Belief.Fence > 0 {
		d.S("; ")
		d.Say("scene.number", draw.Word("number", strconv.FormatInt(c.Belief.Fence, 10)))
	}
}

func (d *drawing) sayNode(id string) {
	n := d.st.Node(trace.NodeID(id))
	switch {
	case n == nil:
		d.sayFault(id, tableFault(d.st.Table()))
		return
	case n.Role == trace.RoleMaster:
		d.Say("scene.node", draw.Word("node", id))
	default:
		d.Escape(id)
	}
	d.S(": ")
	d.sayNodeState(n)
}

func (d *drawing) sayResource(r *trace.ResourceState) {
	d.Escape(r.ID + ": ")
	if r.Kind != "" {
		d.sayResourceState(r)
		d.S("; ")
	}
	if e := d.latestViolation(r); e != nil {
		d.Say(labels.RulePhrase(e))
		d.S(", ")
		d.Say(labels.GuaranteePhrase(e))
	} else {
		d.sayOccupancy(r)
	}
}

func (d *drawing) sayMessage(m *trace.Message) {
	key := "scene.request"
	if labels.IsReply(m) {
		key = "scene.reply"
	}
	d.Say(key, draw.Word("name", labels.MessageName(m)), draw.Word("from", m.From), draw.Word("to", m.To))
	if labels.Duplicate(m) {
		d.S(", ")
		d.Say("scene.a-copy")
	}
	if d.labels.Late(m) {
		d.S(", ")
		d.Say("scene.late")
	}
}

func (d *drawing) sayLink(l trace.LinkState) {
	d.Say("scene.link", draw.Word("from", l.From), draw.Word("to", l.To))
	if l != (trace.LinkState{From: l.From, To: l.To}) {
		d.S(": ")
		d.sayLinkState(&l)
	}
}
