package timechart

import (
	"slices"

	"lockstep/internal/analysis/history"
	"lockstep/sim/trace"
)

// A Copy is a key's way to a replica. A run that loses the copy does not say when it was due, so the
// times come from a run in which it arrives.
type Copy struct {
	Owner         string
	Node          trace.NodeID
	Sent, Arrives trace.Time
}

// drawCopy draws c between the lock and its first client. If c never arrives, it is dashed from lostAt.
func (d *canvas) drawCopy(c *Copy, lostAt trace.Time) {
	arrives := slices.ContainsFunc(d.h.Leases, func(l *history.Lease) bool {
		return l.Node == c.Node && l.Origin != nil && l.Origin.Start.T == c.Sent
	})
	top := d.boxes[lockRow].Bottom()
	y, from, to := (top+d.boxes[lockRow+1].Y)/2-px, d.x(c.Sent)+px, d.x(c.Arrives)
	reached, head, class, label := to, "copy-path", "owned", "story.copy.arrives"
	d.begin("story-copy")
	d.group(d.identity(d.client(c.Owner)).Class)
	if !arrives {
		reached, head, class, label = min(max(d.x(lostAt), from), to), "copy-lost", "muted", "story.copy.lost"
		d.Line("copy-lost", reached, y, to, y)
	}
	d.Line("copy-path", from, top, from, y)
	d.Line("copy-path", from, y, reached, y)
	d.Path(head, "M-5-4 0 0-5 4", to, y)
	if text := d.say(label, "node", string(c.Node)); to+4*px+TextWidth(text, textSize, true) <= d.area.Right() {
		d.text(class+" halo", to+4*px, y, text)
	}
	d.S("</g>")
	d.end()
}
