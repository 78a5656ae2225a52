package scene

import (
	"strconv"

	"lockstep/internal/picture/labels"
	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/thing"
)

// With Options.Hands, clients, nodes, resources, in-flight messages, faulty links and the
// lines from clients to their keys are selectable. A hit target's label names the object and
// its state, and changes only at events.

// hitMargin is how far a hit target extends beyond its card. The focus ring is drawn there.
const hitMargin = 4 * px

// minTouchSize keeps a hit target at least 44 px across when the picture is scaled down
// slightly.
const minTouchSize = 46 * px

// begin opens a part that is not selectable.
func (d *drawing) begin(kind, name, class string, x, y unit) {
	d.beginPair(kind, name, "", class, x, y)
}

// beginPair is like begin for a part that connects two objects.
func (d *drawing) beginPair(kind, name, of, class string, x, y unit) {
	d.BeginPair(kind, name, of, class, x, y)
	d.openInk()
}

// end closes a part opened by begin or beginPair.
func (d *drawing) end() {
	d.closeInk()
	d.End()
}

// beginCard starts the SVG element of a selectable card. In an interactive picture, it also
// opens the group that hides the card's graphics from screen readers.
func (d *drawing) beginCard(t thing.Thing, kind, class string, x, y unit) {
	d.Begin(kind, t.Name, d.withSelection(t, class), x, y)
	d.openInk()
}

// beginMessage starts the SVG element of an in-flight message.
func (d *drawing) beginMessage(m *trace.Message, class string) {
	d.Begin("msg", m.Name, d.withSelection(thing.Thing{Kind: thing.Msg, Name: m.Name}, class), 0, 0)
}

// isSelected reports whether m's menu is open.
func (d *drawing) isSelected(m *trace.Message) bool {
	return d.o.Hands && d.o.Held == thing.Thing{Kind: thing.Msg, Name: m.Name}
}

func nodeThing(n *trace.NodeState) thing.Thing {
	return thing.Thing{Kind: thing.Node, Name: string(n.ID)}
}

func linkThing(l *trace.LinkState) thing.Thing {
	return thing.Thing{Kind: thing.Link, Name: l.From, To: l.To}
}

// withSelection adds "selected" to class if t's menu is open.
func (d *drawing) withSelection(t thing.Thing, class string) string {
	if d.o.Hands && t == d.o.Held {
		return class + " selected"
	}
	return class
}

func (d *drawing) openInk() {
	if d.o.Hands {
		d.OpenInk()
	}
}

func (d *drawing) closeInk() {
	if d.o.Hands {
		d.CloseInk()
	}
}

// openHit closes the group of t's graphics and starts the label of its hit target. It does
// nothing and returns false if the picture is not interactive.
func (d *drawing) openHit(t thing.Thing, b box, radius unit) bool {
	if !d.o.Hands {
		return false
	}
	d.CloseInk()
	d.OpenHit(t.String(), b, radius)
	return true
}

// cardHitBox returns the hit area of a w by h card.
func cardHitBox(w, h unit) box {
	height := max(h+2*hitMargin, minTouchSize)
	return box{X: -hitMargin, Y: (h - height) / 2, W: w + 2*hitMargin, H: height}
}

// centeredHitBox returns the hit area of a small object of width w, centered on the origin.
func centeredHitBox(w unit) box {
	w = max(w+2*hitMargin, minTouchSize)
	return box{X: -w / 2, Y: -minTouchSize / 2, W: w, H: minTouchSize}
}

func (d *drawing) clientTarget(c *trace.ClientState, w, h unit) {
	if !d.openHit(thing.Thing{Kind: thing.Client, Name: string(c.ID)}, cardHitBox(w, h), cornerRadius(d.plan.client)+hitMargin) {
		return
	}
	d.Say("scene.client", draw.Word("client", string(c.ID)))
	d.S(": ")
	d.sayClientState(c)
	if c.Belief != nil && c.Belief.Fence > 0 {
		d.S("; ")
		d.Say("scene.number", draw.Word("number", strconv.FormatInt(c.Belief.Fence, 10)))
	}
	d.CloseHit()
}

func (d *drawing) nodeTarget(n *trace.NodeState, w, h unit) {
	if !d.openHit(nodeThing(n), cardHitBox(w, h), 13*px) {
		return
	}
	if n.Role == trace.RoleMaster {
		d.Say("scene.node", draw.Word("node", string(n.ID)))
	} else {
		d.Escape(string(n.ID))
	}
	d.S(": ")
	d.sayNodeState(n)
	d.CloseHit()
}

func (d *drawing) resourceTarget(k int, w, h unit) {
	r := &d.st.Resources[k]
	if !d.openHit(thing.Thing{Kind: thing.Resource, Name: r.ID}, cardHitBox(w, h), 14*px) {
		return
	}
	d.Escape(r.ID)
	d.S(": ")
	if r.Kind != "" {
		d.sayResourceState(r)
		d.S("; ")
	}
	if e := d.latestViolation(k); e != nil {
		d.Say(ruleKey(e))
		d.S(", ")
		d.Say(guaranteeKey(e))
	} else {
		d.sayOccupancy(r)
	}
	d.CloseHit()
}

// messageTarget closes the group of a message's graphics and adds a hit target around the
// origin.
func (d *drawing) messageTarget(m *trace.Message, width unit) {
	if !d.openHit(thing.Thing{Kind: thing.Msg, Name: m.Name}, centeredHitBox(width), 10*px) {
		return
	}
	key := "scene.request"
	if labels.IsReply(m) {
		key = "scene.reply"
	}
	d.Say(key, draw.Word("name", labels.MessageName(m)), draw.Word("from", m.From), draw.Word("to", m.To))
	if isDuplicate(m) {
		d.S(", ")
		d.Say("scene.a-copy")
	}
	if c := d.clientIndex(m.To); c >= 0 && d.isLate(m, c, labels.IsReply(m)) {
		d.S(", ")
		d.Say("scene.late")
	}
	d.CloseHit()
}

// linkTarget closes the group of a link's graphics and adds a hit target around (x, y).
func (d *drawing) linkTarget(l *trace.LinkState, x, y unit) {
	b := centeredHitBox(0)
	b.X, b.Y = b.X+x, b.Y+y
	if !d.openHit(linkThing(l), b, 10*px) {
		return
	}
	d.Say("scene.link", draw.Word("from", l.From), draw.Word("to", l.To))
	d.S(": ")
	d.sayLinkState(l)
	d.CloseHit()
}

// tetherTarget closes the group that draws the line from client c to its key on node j. It
// lets a pointer select their link by that line, unless the link is faulty and has its own
// target. These lines are not tab stops, as there would be too many. Keyboard users select
// links from the list of all objects.
func (d *drawing) tetherTarget(c *trace.ClientState, j int, w *route) {
	d.closeInk()
	l := trace.LinkState{From: string(c.ID), To: string(d.st.Nodes[j].ID)}
	if !d.o.Hands || d.st.Link(l.From, l.To) != l {
		return
	}
	d.S(`<g class="hold" data-thing="`)
	d.Escape(linkThing(&l).String())
	d.S(`" aria-hidden="true">`)
	d.drawRoute("hit", w)
	d.S("</g>")
}
