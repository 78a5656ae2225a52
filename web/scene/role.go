package scene

import (
	"lockstep/internal/picture/labels"
	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/truth"
)

// drawPrimaryEdge draws the thick top edge that marks a primary. A replaced primary's edge is
// outlined, because only the node itself believes in its role.
func (d *drawing) drawPrimaryEdge(n *trace.NodeState, w unit) {
	switch {
	case n.Role != trace.RolePrimary:
	case d.replaced(n):
		d.Rect("primary-edge-believed", box{X: 9 * px, Y: -2 * px, W: w - 18*px, H: 5 * px}, 2*px)
	default:
		d.Line("primary-edge", 9*px, half, w-9*px, half)
	}
}

// replaced reports whether n acts as a primary although another node has taken over.
func (d *drawing) replaced(n *trace.NodeState) bool {
	return truth.Replaced(d.st, n)
}

// drawRole draws n's role or, if other nodes consider it down, how many do.
func (d *drawing) drawRole(n *trace.NodeState, x, y, maxWidth unit) {
	keys := d.rolePhrases()
	switch lag := d.replicationLag(n); {
	case len(n.Doubters) > 0 && d.st.Shards() > 0:
		d.Text("small strong", x, y, maxWidth, "scene.cluster.doubted", draw.Count("n", len(n.Doubters)), draw.Count("of", int(d.st.Shards())))
	case len(n.Doubters) > 0:
		d.Text("small strong", x, y, maxWidth, keys.suspected, draw.Count("n", len(n.Doubters)), draw.Count("of", d.sentinelCount()))
	case d.replaced(n):
		d.Text("small strong", x, y, maxWidth, "scene.old-primary")
	case n.Role == trace.RolePrimary && d.nodeIndex(string(n.By)) >= 0:
		d.drawPromotion(n, x, y, maxWidth)
	case n.Role == trace.RolePrimary:
		d.Text("small strong", x, y, maxWidth, "scene.primary")
	case n.Role == trace.RoleReplica && lag > 0:
		d.Text("small strong", x, y, maxWidth, keys.lagging, draw.Count("n", lag))
	case n.Role == trace.RoleReplica:
		d.Text("small muted", x, y, maxWidth, keys.replica, draw.Word("node", string(n.Follows)))
	case n.Role == trace.RoleDatabase:
		d.Text("small muted", x, y, maxWidth, "role.database")
	case n.Role == trace.RoleConsensus:
		d.Text("small muted", x, y, maxWidth, keys.member)
	}
}

// rolePhrases holds the phrase keys of node roles, in either their full or their short form.
type rolePhrases struct{ suspected, lagging, replica, member string }

func (d *drawing) rolePhrases() rolePhrases {
	if d.plan.node == nodeNarrow {
		return rolePhrases{"scene.doubted-briefly", "scene.lacks", "scene.replica", "scene.member-briefly"}
	}
	return rolePhrases{"scene.doubted", "scene.replica-lacks", "scene.replica-of", "scene.member"}
}

// drawPromotion marks a promoted primary and, as space allows, who promoted it and when.
func (d *drawing) drawPromotion(n *trace.NodeState, x, y, maxWidth unit) {
	d.S(`<g class="promoted">`)
	d.Path("promoted-mark", "M0 1V-9M-4-5 0-9 4-5", x+4*px, y)
	const iconWidth, timeWidth = 14 * px, 58 * px
	switch {
	case d.plan.node == nodeNarrow || n.By == n.ID:
		d.Text("small strong", x+iconWidth, y, maxWidth-iconWidth, "scene.primary")
	case maxWidth < 170*px:
		d.Text("small strong", x+iconWidth, y, maxWidth-iconWidth, "scene.promoted-by", draw.Word("who", string(n.By)))
	default:
		d.Text("small strong", x+iconWidth, y, maxWidth-iconWidth-timeWidth, "scene.promoted-by", draw.Word("who", string(n.By)))
		d.Text("num muted end", x+maxWidth, y, timeWidth, "scene.seconds", draw.Seconds("time", int64(n.Promoted)))
	}
	d.S("</g>")
}

// replicationLag returns how far a replica is behind its primary: the number of differing keys
// or of in-flight changes, whichever is greater.
func (d *drawing) replicationLag(n *trace.NodeState) int {
	p := d.st.Node(n.Follows)
	if n.Role != trace.RoleReplica || p == nil {
		return 0
	}
	differ := 0
	for i := range p.Keys {
		if k := n.Key(p.Keys[i].Name); k == nil || k.Value != p.Keys[i].Value {
			differ++
		}
	}
	for i := range n.Keys {
		if !p.Down && p.Key(n.Keys[i].Name) == nil {
			differ++
		}
	}
	return max(differ, d.pendingChanges(n))
}

// pendingChanges counts the replication messages in flight to n.
func (d *drawing) pendingChanges(n *trace.NodeState) int {
	count := 0
	for i := range d.st.Messages {
		m := &d.st.Messages[i]
		if m.To == string(n.ID) && !m.Lost && isReplication(m.Purpose) && !labels.IsReply(m) {
			count++
		}
	}
	return count
}

// drawLag draws a progress line at the bottom of a replica's card, with a dot for each missing
// change.
func (d *drawing) drawLag(n *trace.NodeState, b box) {
	const maxDots, step = 6, 14 * px
	lag := min(d.replicationLag(n), maxDots)
	if lag == 0 || d.plan.node != nodeLarge {
		return
	}
	y, from, to := b.H-13*px, 12*px, b.W-14*px
	copied := to - unit(lag)*step + step/2
	d.Line("lag", from, y, copied, y)
	d.Line("lag-ahead", copied, y, to, y)
	for k := range lag {
		d.Circle("lag-dot", to-unit(k)*step, y, 4*px)
	}
}
