package labels

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/trace"
	"lockstep/web/truth"
)

// refusal returns the latest command that the cluster refused, unless a lock has been acquired
// or the cluster may have recovered since.
func (v *Reader) refusal() (e *trace.Event, code string) {
	e = v.st.Latest(func(e *trace.Event) bool {
		return e.Kind == trace.Hold || e.Kind == trace.Heal || trace.ClusterError(e) != "" && e.Purpose != trace.ToRelease
	})
	if e == nil || slices.ContainsFunc(v.st.Nodes, func(n trace.NodeState) bool { return n.Promoted > e.T }) {
		return nil, ""
	}
	return e, trace.ClusterError(e)
}

// otherSlot returns a slot other than key's among the keys of a script that also names key.
func otherSlot(cmd []string, key string) (slot int, ok bool) {
	if len(cmd) < 3 || !strings.HasPrefix(strings.ToUpper(cmd[0]), "EVAL") {
		return 0, false
	}
	count, _ := strconv.Atoi(cmd[2])
	keys := cmd[3:][:min(max(count, 0), len(cmd)-3)]
	for _, other := range keys {
		if trace.Slot(other) != trace.Slot(key) {
			return trace.Slot(other), slices.Contains(keys, key)
		}
	}
	return 0, false
}

// Cluster says where a key lives in a Redis Cluster, or why the cluster does not serve it.
func (v *Reader) Cluster(key string) Text {
	p := truth.PrimaryFor(v.st, key)
	if p < 0 {
		return Text{}
	}
	primary := &v.st.Nodes[p]
	text := Say("scene.cluster.route", "key", FirstRunes(key, 24), "slot", strconv.Itoa(trace.Slot(key)), "node", string(primary.ID))
	switch last, code := v.refusal(); {
	case code == "CROSSSLOT":
		text.Key = "scene.cluster.crossslot"
		if other, ok := otherSlot(last.Cmd, key); ok {
			text.Key, text.Args = "scene.cluster.crossslot.slots", append(text.Args, "other", strconv.Itoa(other))
		}
	case code == "CLUSTERDOWN":
		text.Key = "scene.cluster.down"
	case primary.Agreed:
		text.Key = "scene.cluster.agreed"
	case primary.Promoted > 0:
		text.Key = "scene.cluster.promoted"
	}
	return text
}
