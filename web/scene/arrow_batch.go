package scene

import (
	"lockstep/internal/picture/labels"
	"lockstep/sim/trace"
)

// arrowSnapshot is the position and style of an in-flight message at one instant.
type arrowSnapshot struct {
	style int // index of the client's color and shape
	kind  messageKind
	at    point

	reversed, vertical bool
}

func (d *drawing) snapshotOf(m *trace.Message, rt *route) arrowSnapshot {
	reply := labels.IsReply(m)
	x, y := d.courseOf(m, rt, reply, denseArrowLength, denseArrowWidth)(d.t)
	return arrowSnapshot{
		style: rt.client % len(messageClasses), kind: kindOf(m, reply), at: point{x, y},
		reversed: reply != rt.reversed, vertical: rt.vertical,
	}
}

// drawArrowBatch draws many messages cheaply, with one path per style and kind. The arrows are
// neither animated nor selectable, so the picture is valid for this instant only.
func (d *drawing) drawArrowBatch(arrows []arrowSnapshot) {
	d.Until(d.t)
	d.Begin("glimpse", "", "glimpse", 0, 0)
	for style := range messageClasses {
		for kind := kindRequest; kind <= kindDuplicate; kind++ {
			d.drawArrowGroup(arrows, style, kind)
		}
	}
	d.End()
	d.arrowCenter = point{}
}

// drawArrowGroup draws the arrows of one style and kind as a single path.
func (d *drawing) drawArrowGroup(arrows []arrowSnapshot, style int, kind messageKind) {
	opened := false
	for i := range arrows {
		f := &arrows[i]
		if f.style != style || f.kind != kind {
			continue
		}
		if !opened {
			d.S(`<g class="`)
			d.S(messageClasses[style][kind])
			d.S(`"><path class="body" d="`)
			opened = true
		}
		d.arrowCenter = f.at
		d.arrowPath(denseArrowLength, denseArrowWidth, f.reversed, f.vertical, style)
	}
	if opened {
		d.S(`"/></g>`)
	}
}
