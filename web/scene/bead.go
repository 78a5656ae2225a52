package scene

import (
	"lockstep/internal/picture/labels"
	"lockstep/sim/trace"
	"lockstep/web/draw"
)

// drawBead draws a message between two nodes as a small marker: filled for a request, outlined
// for a reply. A replicated key has its owner's color.
func (d *drawing) drawBead(m *trace.Message, rt *route) {
	reply := labels.IsReply(m)
	class := beadClass(reply, isReplication(m.Purpose))
	d.beginMessage(m, class)
	if !isReplication(m.Purpose) {
		d.openInk()
		d.drawRoute("way way-ahead", rt)
		d.closeInk()
	}
	d.S(`<g data-slot="move"`)
	d.Slot(draw.Move, func(t trace.Time) (x, y unit) { return rt.along(progress(m, reply, t), 0) })
	d.S(`>`)
	d.openInk()
	d.S(`<g class="`)
	d.S(d.payloadClass(m))
	d.S(`">`)
	if isReplication(m.Purpose) {
		d.S(`<rect class="bead" x="-5.5" y="-5.5" width="11" height="11" rx="2"/>`)
	} else {
		d.S(`<circle class="bead" r="6"/>`)
	}
	d.S("</g>")
	d.messageTarget(m, 0)
	d.S("</g>")
	d.End()
}

func beadClass(reply, replication bool) string {
	switch {
	case reply:
		return "thing msg answer"
	case replication:
		return "thing msg change"
	}
	return "thing msg word"
}

// payloadClass returns the CSS class of the client whose key m replicates.
func (d *drawing) payloadClass(m *trace.Message) string {
	n := d.st.Node(trace.NodeID(m.From))
	if n == nil || labels.IsReply(m) || m.Purpose != trace.ToReplicate {
		return draw.Operator.Class
	}
	for _, name := range m.Cmd {
		if k := n.Key(name); k != nil {
			who := d.owner(k.Owner)
			return who.Class
		}
	}
	return draw.Operator.Class
}
