package scene

import (
	"lockstep/internal/picture/labels"
	"lockstep/sim/trace"
	"lockstep/web/draw"
)

// mainKey returns the key to draw in full, preferring a client's lock key, and the number of
// other keys on n.
func (d *drawing) mainKey(n *trace.NodeState) (*trace.HeldKey, int) {
	for i := range n.Keys {
		for j := range d.st.Clients {
			if n.Keys[i].Name == d.st.Clients[j].Key {
				return &n.Keys[i], len(n.Keys) - 1
			}
		}
	}
	if len(n.Keys) <= int(d.plan.keyListHeight/keyRowHeight) { // all keys fit in the list
		return nil, len(n.Keys)
	}
	return &n.Keys[0], len(n.Keys) - 1
}

func latestGhost(n *trace.NodeState) *trace.Ghost {
	if len(n.Ghosts) == 0 {
		return nil
	}
	return &n.Ghosts[len(n.Ghosts)-1]
}

// keyBox returns the bounds of the main key in a node card of width w, moved down by y.
func (d *drawing) keyBox(w, y unit) box {
	switch d.plan.node {
	case nodeTall:
		return draw.At(6*px, y+27*px, w-12*px, 33*px)
	case nodeFlat:
		return draw.At(6*px, y+25*px, w-12*px, 24*px)
	case nodeLarge:
		return draw.At(8*px, y+32*px, w-16*px, 44*px)
	case nodeRow:
		return draw.At(keyIndent, 7*px, w-keyIndent-8*px, 34*px)
	}
	return draw.At(5*px, y+44*px, w-10*px, 56*px)
}

// drawKey draws a key's owner, token and remaining TTL by the node's clock.
func (d *drawing) drawKey(n *trace.NodeState, k *trace.HeldKey, b box) {
	who := d.owner(k.Owner)
	d.S(`<g class="`)
	d.S(who.Class)
	d.S(`">`)
	d.Rect("key", b, 6*px)
	token, time, bar := d.keyParts(b)
	badgeY := token.Y - 4*px - half
	if d.plan.node == nodeLarge {
		badgeY = b.Y + 13*px
		d.Literal("", b.X+26*px, b.Y+17*px, b.W-26*px-6*px, k.Name)
	}
	d.Badge(&who, b.X+14*px, badgeY, draw.Small, false)
	d.Literal("num", token.X, token.Y, token.W, labels.ShownValue(k.Value))
	if k.Stays {
		d.Text("small end", time.Right(), time.Y, time.W, "scene.no-ttl")
	} else {
		d.Text("num end", time.Right(), time.Y, time.W, "scene.seconds", draw.TimeLeft(func(t trace.Time) trace.Duration { return n.Left(k, t) }))
	}
	d.Rect("ttl-track", bar, 2*px)
	d.Bar("ttl", bar, func(t trace.Time) int64 {
		if k.Stays {
			return trace.Million
		}
		return fractionPPM(n.Left(k, t), k.Granted)
	}, &who)
	d.S("</g>")
}

// keyParts returns the bounds of a key's token, TTL text and TTL bar. For the two texts, Y is
// the baseline.
func (d *drawing) keyParts(b box) (token, time, bar box) {
	switch d.plan.node {
	case nodeTall, nodeRow:
		token = box{X: b.X + 27*px, Y: b.Y + 15*px, W: 34 * px}
		return token, box{X: token.Right(), Y: token.Y, W: b.Right() - token.Right() - 7*px},
			draw.At(b.X+8*px, b.Y+22*px, b.W-16*px, 7*px)
	case nodeFlat:
		token = box{X: b.X + 25*px, Y: b.Y + 14*px, W: 34 * px}
		return token, box{X: token.Right(), Y: token.Y, W: b.Right() - token.Right() - 7*px},
			draw.At(b.X+6*px, b.Y+18*px, b.W-12*px, 4*px)
	case nodeLarge:
		token = box{X: b.X + 8*px, Y: b.Y + 36*px, W: 34 * px}
		time = box{X: b.Right() - 60*px, Y: token.Y, W: 54 * px}
		return token, time, draw.At(token.Right()+4*px, b.Y+28*px, time.X-token.Right()-4*px, 8*px)
	}
	token = box{X: b.X + 26*px, Y: b.Y + 17*px, W: b.W - 28*px}
	return token, box{X: b.X + 5*px, Y: b.Y + 35*px, W: b.W - 10*px},
		draw.At(b.X+6*px, b.Y+43*px, b.W-12*px, 8*px)
}

// drawGhost draws a key that is gone while its owner still believes it holds the lock.
func (d *drawing) drawGhost(g *trace.Ghost, b box) {
	who := d.owner(g.Owner)
	d.S(`<g class="parting `)
	d.S(who.Class)
	d.S(`">`)
	d.Rect("gone", b, 6*px)
	token, time, _ := d.keyParts(b)
	y := b.Y + 18*px
	if d.plan.node == nodeFlat {
		y = token.Y
	}
	d.Literal("who-text", b.X+8*px, y, 14*px, who.Letter)
	d.Text("small muted", b.X+24*px, y, b.W-24*px-4*px, ghostKey(g))
	if d.plan.node != nodeFlat {
		y = max(time.Y, y)
		if d.plan.node == nodeTall || d.plan.node == nodeRow {
			y = b.Y + 28*px
		}
		d.Text("small muted end", b.Right()-6*px, y, b.W-8*px, "scene.at", draw.Seconds("time", int64(g.At)))
	}
	d.S("</g>")
}

// drawGhostBesideKey draws a small marker for a missing key (see drawGhost) when another key
// occupies the key box.
func (d *drawing) drawGhostBesideKey(g *trace.Ghost, key, node box) {
	who := d.owner(g.Owner)
	d.S(`<g class="parting `)
	d.S(who.Class)
	d.S(`">`)
	switch d.plan.node {
	case nodeLarge:
		b := draw.At(key.X, key.Bottom()+4*px, key.W, 22*px)
		d.Rect("gone", b, 6*px)
		d.Literal("who-text", b.X+8*px, b.Y+15*px, 14*px, who.Letter)
		d.Text("small muted", b.X+24*px, b.Y+15*px, b.W-24*px-4*px, ghostKey(g))
	default:
		b := draw.At(38*px, 5*px, 34*px, 18*px)
		if d.plan.node == nodeNarrow {
			b.X = node.W - b.W - 6*px
		}
		d.Rect("gone", b, 5*px)
		d.Literal("who-text", b.X+5*px, b.Y+13*px+half, 12*px, who.Letter)
		d.Neq(b.Right()-9*px, b.MidY())
	}
	d.S("</g>")
}

func ghostKey(g *trace.Ghost) string {
	switch g.Why {
	case trace.GhostDeleted:
		return "scene.ghost-deleted"
	case trace.GhostLost:
		return "scene.ghost-lost"
	}
	return "scene.ghost-expired"
}
