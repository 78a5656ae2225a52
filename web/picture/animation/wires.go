package animation

import (
	"math"
	"slices"

	"lockstep/sim/analysis/belief"
	"lockstep/sim/analysis/livereading"
	"lockstep/sim/trace"
	"lockstep/web/picture/draw"
	"lockstep/web/playback/pacing"
	"lockstep/web/playground/shop"
)

// wire returns the curve from one box to another. It has the same shape in both directions.
func (f *Frame) wire(from, to string) curve {
	a, b := f.boxes[from], f.boxes[to]
	switch {
	case a.y > b.y, a.y == b.y && a.x > b.x:
		return f.wire(to, from).reversed()
	case a.y == b.y:
		return f.wireAcross(from, to, a, b)
	}
	return f.wireDown(from, to, a, b)
}

// wireAcross returns the curve between two boxes on one line. from has the left box, and to the right one.
func (f *Frame) wireAcross(from, to string, left, right box) curve {
	if len(f.nodes) == 2 && !f.isSentinel(from) {
		return straight(point{left.right(), left.midY()}, point{right.x, right.midY()})
	}

	y := left.bottom()
	if f.bridged(from, to) {
		const reach, shift, sag = 40, 8, 24
		mid := (left.right() + right.x) / 2
		mid += math.Copysign(shift, mid-f.width/2) // away from the middle node's wires
		start, end := mid-reach, mid+reach
		return curve{{start, y}, {start + 4, y + sag}, {end - 4, y + sag}, {end, y}}
	}

	sag := 46.
	if f.isSentinel(from) && len(f.nodes) > 0 { // its messages stay above the nodes
		gap := f.boxes[string(f.state.Nodes[f.nodes[0]].ID)].y - y
		sag = min(sag, gap)
	}
	start, end := left.midX(), right.midX()
	return curve{{start, y}, {start + 16, y + sag}, {end - 16, y + sag}, {end, y}}
}

// wireDown returns the curve from the upper box, which is that of from, to the lower one.
func (f *Frame) wireDown(from, to string, upper, lower box) curve {
	start, end := point{upper.midX(), upper.bottom()}, point{lower.midX(), lower.y}
	bend := .55
	voter := f.tallying(to, from)

	switch node := f.state.Node(trace.NodeID(from)); {
	case node == nil && f.gated: // from a client to a gate
		end.y -= gateHeight
	case node == nil: // from a client to a resource
		end.x += (start.x - end.x) * lower.w / f.width / 2
	case node.Role == trace.RoleSentinel:
		end.x = f.sentinelPort(upper, lower)
	case voter != nil:
		slot, _ := f.slot(voter, node.ID)
		end.x = slot.x
		bend = .45
	case f.quorum:
		end.x += (start.x/f.width - .5) * lower.w / 4
		bend = .35
	case len(f.nodes) == 1:
		start.x += (end.x - start.x) / 5
	}
	return drop(start, end, bend)
}

func (f *Frame) isSentinel(id string) bool {
	n := f.state.Node(trace.NodeID(id))
	return n != nil && n.Role == trace.RoleSentinel
}

// isReplicated reports whether id is a node that takes part in replication.
func (f *Frame) isReplicated(id string) bool {
	n := f.state.Node(trace.NodeID(id))
	return n != nil && pacing.Replicated(n)
}

// bridged reports whether two nodes are neighbors with a short link. Between a primary and its two
// replicas, such a link keeps clear of the clients and their wires. A shop's links hang lower, for a finger.
func (f *Frame) bridged(from, to string) bool {
	a, b := f.boxes[from], f.boxes[to]
	neighbors := a.y == b.y && math.Abs(a.x-b.x) < 2*a.w
	return neighbors && len(f.nodes) == 3 && f.isReplicated(from) && !shop.In(f.state)
}

// sentinelPort returns the x at which a sentinel's wire meets a node. A wire that would be too short
// for a message to be seen goes to the far corner, and so do the wires that it would cross.
func (f *Frame) sentinelPort(sentinel, node box) float64 {
	farCorner := func(x float64) float64 { return node.midX() - math.Copysign(node.w/2-10, x-node.midX()) }
	tooNear := func(a, b float64) bool { return math.Abs(a-b) < 54 }

	x := sentinel.midX()
	port := towards(node.midX(), f.width/2, node.w/2-16)
	if tooNear(port, x) {
		return farCorner(x)
	}

	for _, n := range f.sentinels {
		other := f.boxes[string(n.ID)].midX()
		crosses := tooNear(port, other) && (other-x)*(farCorner(other)-port) < 0
		if crosses && !tooNear(farCorner(other), x) {
			return farCorner(other)
		}
	}
	return port
}

// wires draws the hairlines that messages follow, and the ties between clients and their keys.
func (f *Frame) wires() {
	for i := range f.state.Clients {
		if c := &f.state.Clients[i]; f.has(string(c.ID)) {
			f.part("wires", string(c.ID), draw.ClassOf(i))
			f.clientWires(c)
			f.End()
		}
	}

	f.part("wires", "", "")
	for k, j := range f.nodes {
		n := &f.state.Nodes[j]
		if f.has(string(n.Follows)) {
			f.replication(n)
		} else if k > 0 {
			f.consensusWire(&f.state.Nodes[f.nodes[k-1]], n)
		}
	}
	f.End()
}

// clientWires joins a client to its nodes and its resources.
func (f *Frame) clientWires(c *trace.ClientState) {
	for _, j := range f.nodes {
		if belief.Participates(f.state, c, j) {
			f.nodeWire(c, j)
		}
	}
	for _, id := range f.resourcesOf(c) {
		if f.has(id) && f.rejected(c) == nil && (c.Inside || !f.crowded()) {
			f.link("wire", string(c.ID), id)
		}
	}
}

// consensusWire joins two neighbors on one line, if both are members of a lock service.
func (f *Frame) consensusWire(left, right *trace.NodeState) {
	if left.Role != trace.RoleConsensus || right.Role != trace.RoleConsensus {
		return
	}
	if a, b := f.boxes[string(left.ID)], f.boxes[string(right.ID)]; a.y == b.y {
		f.stroke("wire replication", straight(point{a.right(), b.midY()}, point{b.x, b.midY()}), 1)
	}
}

// crowded reports whether there are so many clients that only those at work get wires.
func (f *Frame) crowded() bool { return len(f.state.Clients) > clientsPerLine }

// link draws a wire, unless it has a fault.
func (f *Frame) link(class, from, to string) {
	if !faulty(f.state.Link(from, to)) && !faulty(f.state.Link(to, from)) {
		f.stroke(class, f.wire(from, to), 1)
	}
}

// nodeWire joins a client to node j. A client that believes it holds the lock is tied to the nodes that have
// its key, or that it relies on. Under a quorum, a client has no other wires than those to its keys,
// because all of them would be a tangle.
func (f *Frame) nodeWire(c *trace.ClientState, j int) {
	n := &f.state.Nodes[j]
	if f.opts.Mutexes { // outline the process that contains both
		mutex, client := f.boxes[string(n.ID)], f.boxes[string(c.ID)]
		process := box{client.x, mutex.y, client.w, client.bottom() - mutex.y}
		f.rect("process", process.grow(7), corner+7)
	}

	hasKey := belief.Holds(f.state, c, j) && n.Role != trace.RoleReplica
	relies := belief.Counted(c, j) && (f.quorum || !belief.Agrees(f.state, c))
	switch {
	case c.Belief != nil && (hasKey || (relies && !f.lostToRival(n, c))):
		f.tie(c, n, hasKey)
	case f.crowded() || !f.servesClients(n):
		return
	case f.quorum && hasKey:
		f.link("tie aside", string(n.ID), string(c.ID))
	case !f.quorum && (c.Belief == nil || relies):
		f.link("wire", string(n.ID), string(c.ID))
	}
}

// lostToRival reports whether a node has given a client's lock to another, since the client acquired it.
func (f *Frame) lostToRival(n *trace.NodeState, c *trace.ClientState) bool {
	if c.SharesKey() {
		return false
	}
	if k := f.keyOf(n, c.Key); k != nil {
		return k.Owner != string(c.ID)
	}

	setsKey := func(k trace.Key) bool { return k.Name == c.Key }
	for _, e := range slices.Backward(f.past()) {
		if e.T <= c.Belief.Since {
			break
		}
		grants := e.Kind == trace.Exec && e.Purpose == trace.ToAcquire && e.OK && e.Node == n.ID
		if grants && e.Who != string(c.ID) && slices.ContainsFunc(e.Keys, setsKey) {
			return true
		}
	}
	return false
}

// tie draws the line from a node to a holder: solid while the node has its key, and dashed when only
// the belief is left. It is thin during another client's exchange.
func (f *Frame) tie(c *trace.ClientState, n *trace.NodeState, hasKey bool) {
	id := string(c.ID)
	class := "tie"
	if !hasKey || f.read.Unknown(n) {
		class = "tie believed"
	} else if f.hasRival(id) {
		class = "tie aside"
	}
	f.stroke(class, f.wire(string(n.ID), id), 1)
}

// servesClients reports whether clients send their commands to n.
func (f *Frame) servesClients(n *trace.NodeState) bool {
	if oldPrimary := livereading.StillNamed(f.state); oldPrimary != "" {
		return n.ID == oldPrimary
	}
	return n.Role != trace.RoleReplica && !belief.Replaced(f.state, n)
}

// resourcesOf returns the resources, or the table, that a client works on.
func (f *Frame) resourcesOf(c *trace.ClientState) (ids []string) {
	switch {
	case f.state.Table() != nil:
		return []string{f.state.Table().ID}
	case len(f.state.Resources) == 1:
		return []string{f.state.Resources[0].ID}
	case len(f.state.Resources) > 1:
		ids = slices.Clone(f.state.History[0].LockSetOf(&c.ClientInfo).Resources)
	}
	return slices.DeleteFunc(ids, func(id string) bool { return f.state.Resource(id) == nil })
}
