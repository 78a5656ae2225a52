package scene

import (
	"slices"

	"lockstep/internal/picture/labels"
	"lockstep/sim/trace"
	"lockstep/web/draw"
)

const (
	keyRowHeight = 16 * px
	maxKeyRows   = 3
)

// wantedKeys returns the distinct lock keys that the clients use.
func (d *drawing) wantedKeys() []string {
	var names []string
	for i := range d.st.Clients {
		if name := d.st.Clients[i].Key; !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// countsTokens reports whether fencing tokens come from a counter in Redis.
func (d *drawing) countsTokens() bool {
	for i := range d.st.Clients {
		if f := d.st.Clients[i].Fence; f != "" && f != trace.FenceResource && f != trace.FenceConsensus {
			return true
		}
	}
	return false
}

func (d *drawing) otherKeys(n *trace.NodeState, except ...string) []*trace.HeldKey {
	var keys []*trace.HeldKey
	for i := range n.Keys {
		if !slices.Contains(except, n.Keys[i].Name) {
			keys = append(keys, &n.Keys[i])
		}
	}
	return keys
}

// countKeyRows returns how many rows the full view needs below a node's lock key. Rows
// for keys that the scenario implies are reserved from the start, so that only a key that a
// user sets can make the picture grow.
func (d *drawing) countKeyRows() int {
	rows := max(len(d.wantedKeys())-1, 0)
	if d.countsTokens() {
		rows++
	}
	for i := range d.st.Nodes {
		rows = max(rows, len(d.st.Nodes[i].Keys)-1)
	}
	return min(rows, maxKeyRows)
}

// listKeys lists a node's other keys below b. If there are too many, the last row counts
// the rest.
func (d *drawing) listKeys(keys []*trace.HeldKey, b box) {
	rows := int(d.plan.keyListHeight / keyRowHeight)
	for i, k := range keys {
		y := b.H + unit(i)*keyRowHeight + 9*px
		if i == rows-1 && len(keys) > rows {
			d.Text("small muted", 8*px, y, b.W-12*px, "scene.more", draw.Count("n", len(keys)-i))
			return
		}
		d.Literal("num", 8*px, y, b.W-12*px, labels.KeyAndValue(k, d.Small, b.W-12*px))
	}
}
