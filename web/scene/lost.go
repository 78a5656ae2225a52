package scene

import (
	"lockstep/internal/picture/labels"
	"lockstep/sim/trace"
	"lockstep/web/draw"
)

// isLatestLoss reports whether message k is the last one lost on its link. Only that one is
// drawn, since two crosses would overlap.
func (d *drawing) isLatestLoss(k int) bool {
	m := &d.st.Messages[k]
	for i := k + 1; i < len(d.st.Messages); i++ {
		if o := &d.st.Messages[i]; o.Lost && o.From == m.From && o.To == m.To {
			return false
		}
	}
	return true
}

// lossVisibleFor is how long a lost message other than an acquire stays visible.
const lossVisibleFor = 500 * trace.Millisecond

// isLossStale reports whether a lost message should be hidden: its lock attempt was decided
// without it, or the last event is more than lossVisibleFor later. An acquire that is lost
// after the decision stays visible until the client's next phase.
func (d *drawing) isLossStale(m *trace.Message) bool {
	if m.Purpose != trace.ToAcquire && d.st.T.Sub(m.LostAt) > lossVisibleFor {
		return true
	}
	name, ok := trace.ParseMsg(m.Name)
	c := d.st.Client(name.Client)
	if !ok || c == nil || c.Count == nil || name.Activity != "" {
		return false
	}
	return m.LostAt <= c.Count.T || m.Purpose == trace.ToAcquire && m.LostAt < c.Since
}

// drawLost draws a cross where a message was lost.
func (d *drawing) drawLost(m *trace.Message, rt *route) {
	from := rt.points[0]
	if labels.IsReply(m) {
		from = rt.points[rt.n-1]
	}
	x, y := rt.along(progress(m, labels.IsReply(m), m.LostAt), 0)
	kind := kindLost
	if m.By != "" || m.Why == trace.WhyNodeDown || m.Why == trace.WhyClientDown {
		kind = kindLostByFault
	}
	classes := &nodeMessageClasses
	if rt.client >= 0 {
		classes = &messageClasses[rt.client%6]
	}
	d.begin("lost", m.Name, classes[kind], 0, 0)
	if rt.n == 2 {
		d.Line("way", from.x, from.y, x, y)
	}
	d.Path("cross", draw.Cross, x, y)
	if !rt.onBus {
		d.drawLostLabel(m, rt, x, y)
	}
	d.end()
}

func (d *drawing) drawLostLabel(m *trace.Message, rt *route, x, y unit) {
	below := y + 18*px
	if below > d.plan.h-4*px {
		below = y - 12*px
	}
	maxWidth, key := 100*px, "scene.lost"
	name := labels.MessageName(m)
	switch a, b := rt.points[0], rt.points[rt.n-1]; {
	case rt.onRail:
		maxWidth, key = railGutter, "scene.ghost-lost" // omit the message's name
		x = d.clampX(x, maxWidth)
	case rt.vertical || d.plan.vertical:
		x = d.clampX(x, maxWidth)
	default: // keep the label between the cards
		size, mono := d.SizeOf("small")
		size += size / 10 // bold text is wider
		if draw.TextWidth(d.o.Words.Say(key, "name", name), size, mono) > b.x-a.x-6*px {
			key = "scene.ghost-lost" // omit the message's name
		}
		half := draw.TextWidth(d.o.Words.Say(key, "name", name), size, mono)/2 + 2*px
		x = min(max(x, a.x+half), b.x-half)
	}
	d.Text("small lost-label halo mid", x, below, maxWidth, key, draw.Word("name", name))
}
