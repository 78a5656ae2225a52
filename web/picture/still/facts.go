package still

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/trace"
	"lockstep/web/picture/draw"
	"lockstep/web/picture/labels"
)

// The methods in this file derive facts from the run's state, for use in labels and descriptions.

func (d *drawing) nodeIndex(name string) int {
	for i := range d.st.Nodes {
		if d.st.Nodes[i].ID == trace.NodeID(name) {
			return i
		}
	}
	return -1
}

// replicationLag returns how far a replica is behind its primary: the number of differing keys
// or of in-flight changes, whichever is greater.
func (d *drawing) replicationLag(n *trace.NodeState) int {
	primary := d.st.Node(n.Follows)
	if n.Role != trace.RoleReplica || primary == nil {
		return 0
	}

	unmatched := make(map[string]string, len(n.Keys)) // the replica's values, by key
	for i := range n.Keys {
		unmatched[n.Keys[i].Name] = n.Keys[i].Value
	}

	differ := 0
	for i := range primary.Keys {
		k := &primary.Keys[i]
		if value, ok := unmatched[k.Name]; !ok || value != k.Value {
			differ++
		}
		delete(unmatched, k.Name)
	}
	if !primary.Down {
		differ += len(unmatched)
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

// isReplication reports whether p belongs to the traffic between a primary and its replica.
func isReplication(p trace.Purpose) bool {
	return p == trace.ToReplicate || p == trace.ToCopy || p == trace.ToFollow
}

// suspectedNode returns the node that the sentinel considers down (SDOWN), or "". Of several
// it returns the first, which is the original primary.
func (d *drawing) suspectedNode(sentinel trace.NodeID) string {
	for i := range d.st.Nodes {
		if slices.Contains(d.st.Nodes[i].Doubters, sentinel) {
			return string(d.st.Nodes[i].ID)
		}
	}
	return ""
}

// valueOf returns a resource's value, abbreviated for display.
func (d *drawing) valueOf(r *trace.ResourceState) string {
	if r.Kind == "file" {
		return strconv.Itoa(strings.Count(r.Value, "\n"))
	}
	if r.Kind == trace.ResourceCron && r.Version == 0 {
		return d.translate(labels.Say("scene.never-run"))
	}
	if known, ok := d.o.Words["scene."+r.Value]; ok && labels.Chargeable(r) {
		return known
	}

	const fontSize, maxWidth = 12*px + draw.Half, 45 * px
	return draw.Shorten(r.Value, fontSize, false, maxWidth)
}

// isProgramData reports whether a program last changed k, and k is not its lock. Such a key
// has no owner.
func (d *drawing) isProgramData(k *trace.HeldKey) bool {
	c := d.st.Client(trace.ClientID(k.Owner))
	return c != nil && c.Lock == trace.LockProgram && c.Key != k.Name && !slices.Contains(c.HeldKeys(), k.Name)
}

// mainKey returns a node's lock key, or else any key other than a counter of fencing tokens.
func (d *drawing) mainKey(n *trace.NodeState) *trace.HeldKey {
	for i := range n.Keys {
		locksKey := func(c trace.ClientState) bool { return c.Key == n.Keys[i].Name }
		if slices.ContainsFunc(d.st.Clients, locksKey) {
			return &n.Keys[i]
		}
	}

	countsTokens := func(c trace.ClientState) bool { return labels.CountsTokens(&c) }
	onlyCounter := len(n.Keys) == 1 && slices.ContainsFunc(d.st.Clients, countsTokens)
	if len(n.Keys) == 0 || onlyCounter {
		return nil
	}
	return &n.Keys[0]
}

// latestViolation returns the latest violation at a resource, or nil. A violation without a resource
// is attributed to the first one.
func (d *drawing) latestViolation(r *trace.ResourceState) *trace.Event {
	for i := len(d.st.Broken) - 1; i >= 0; i-- {
		e := &d.st.Broken[i]
		violated := cmp.Or(d.st.Resource(e.Resource), &d.st.Resources[0])
		if violated == r {
			return e
		}
	}
	return nil
}
