package scene

import (
	"lockstep/internal/picture/labels"
	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/truth"
)

// drawVerdict shows whether c's belief matches the nodes or, without a belief, the tally of
// its attempt. It is a separate part, so that other changes to the card do not restart its
// fade-in.
func (d *drawing) drawVerdict(c *trace.ClientState, who *draw.Identity, b box) {
	if c.Down {
		return
	}
	rows := &d.plan.rows
	row := draw.At(b.X+6*px, b.Y+rows.verdictY, b.W-12*px, rows.verdictHeight)
	base := row.MidY() + 4*px
	maxWidth := row.W - 23*px
	switch {
	case c.Belief == nil:
		v := d.tally(c)
		if v.key == "" {
			return
		}
		d.begin("count", string(c.ID), "verdict", 0, 0)
		d.Text("", b.X+pad, base+half, b.W-2*pad+2*px, v.key, v.a, v.b, draw.Count("need", d.quorum(c)))
	case c.Lock == trace.LockFencing:
		return
	case d.beliefIsTrue(c):
		d.begin("agree", string(c.ID), "verdict agreeing", 0, 0)
		d.Rect("agree", row, 6*px)
		d.Path("eq-bars", "M-5-2.6H5M-5 2.6H5", row.X+11*px, row.MidY())
		if primary := truth.PrimaryFor(d.st, c.Key); primary >= 0 && !c.LocksOutsideRedis() {
			d.Text("small", row.X+21*px, base, maxWidth, "scene.agrees-on", draw.Word("node", string(d.st.Nodes[primary].ID)))
		} else if rows.headingY == 0 {
			d.Text("small", row.X+21*px, base, maxWidth, "scene.agrees-by", draw.Count("n", d.holdingNodeCount(c)), draw.Count("of", d.usedNodeCount(c)))
		} else {
			d.Text("small", row.X+21*px, base, maxWidth, "scene.agrees", draw.Count("need", d.quorum(c)))
		}
	default:
		d.begin("part", string(c.ID), "verdict parting", 0, 0)
		d.Rect("neq", row, 6*px)
		d.Path("neq-bars", "M-5-2.6H5M-5 2.6H5M3-6.4-3 6.4", row.X+11*px, row.MidY())
		if d.neverHeld(c) {
			d.Text("small neq-text", row.X+21*px, base, maxWidth, "scene.never")
		} else if since := d.lockLostAt(c); since > 0 && b.W > 230*px {
			d.Text("small neq-text", row.X+21*px, base, maxWidth, "scene.parted-since", draw.Seconds("time", int64(since)))
		} else {
			d.Text("small neq-text", row.X+21*px, base, maxWidth, "scene.parted")
		}
	}
	d.end()
}

// tally describes the replies to c's current attempt. Before the first attempt it shows how
// many are needed.
func (d *drawing) tally(c *trace.ClientState) filledPhrase {
	n := 0
	for _, v := range c.Votes {
		if v == trace.Granted {
			n++
		}
	}
	n1, of := draw.Count("n", n), draw.Count("of", d.usedNodeCount(c))
	switch {
	case c.Phase == trace.PhaseDone || c.Phase == trace.PhaseGiveBack:
		return filledPhrase{}
	case c.Count != nil && !c.Count.OK && labels.FailurePhrase(c.Count.Why) != "":
		return filledPhrase{labels.FailurePhrase(c.Count.Why), n1, of}
	case c.Lock == trace.LockFencing || lacksLock(c):
		return filledPhrase{}
	case usesQuorum(c):
		return filledPhrase{"scene.needed", n1, of}
	case n > 0:
		return filledPhrase{key: "scene.has-yes"}
	}
	return filledPhrase{key: "scene.needs-yes"}
}

// drawAgreement draws = if c's belief is true and ≠ otherwise, without a label.
func (d *drawing) drawAgreement(c *trace.ClientState, x, y unit) {
	if c.Lock == trace.LockFencing {
		return // the client has a token but no lock
	}
	if d.beliefIsTrue(c) {
		d.Path("eq-bars", "M-5-2.6H5M-5 2.6H5", x, y)
		return
	}
	d.Neq(x, y)
}
