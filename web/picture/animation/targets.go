package animation

import (
	"math"
	"slices"
	"strings"

	"lockstep/sim/analysis/belief"
	"lockstep/sim/trace"
	"lockstep/web/picture/draw"
	"lockstep/web/playground/taptarget"
)

// A Target is where an object can be selected. Package still enlarges it for a finger and labels it.
type Target struct {
	Thing taptarget.Thing
	Box   draw.Box
}

// Targets returns the selectable objects, from back to front. Messages, and links other than those of
// replication, are selectable only with details.
func (f *Frame) Targets() []Target {
	targets := f.linkTargets()
	if trace.InEmptyCluster(f.state) && f.tappable() {
		return append(targets, f.powerButtons()...)
	}

	machine := func(kind taptarget.Kind, id string) {
		if f.has(id) {
			targets = append(targets, Target{taptarget.Thing{Kind: kind, Name: id}, f.boxes[id].units()})
		}
	}
	for i := range f.state.Clients {
		machine(taptarget.Client, string(f.state.Clients[i].ID))
	}
	targets = append(targets, f.scissors()...)
	for j := range f.state.Nodes {
		machine(taptarget.Node, string(f.state.Nodes[j].ID))
	}
	for k := range f.state.Resources {
		machine(taptarget.Resource, f.state.Resources[k].ID)
	}
	if table := f.state.Table(); table != nil {
		machine(taptarget.Node, table.ID)
	}
	if f.opts.Detailed || f.opts.Rules != nil {
		targets = append(targets, f.messageTargets()...)
	}

	if !f.opts.Detailed && f.opts.Rules != nil { // a challenge shows only what it offers
		targets = slices.DeleteFunc(targets, func(t Target) bool { return f.tapOn(t).Kind == "" })
	}
	if f.opts.LiveTaps != "" {
		offered := strings.Fields(f.opts.LiveTaps)
		targets = slices.DeleteFunc(targets, func(t Target) bool {
			return t.Thing.Kind != taptarget.Client && !slices.Contains(offered, t.Thing.String())
		})
	}
	return targets
}

// around returns a target's box of width w and no height, centered on p.
func around(p point, w float64) draw.Box { return box{p.x - w/2, p.y, w, 0}.units() }

func linkThing(from, to string) taptarget.Thing {
	return taptarget.Thing{Kind: taptarget.Link, Name: from, To: to}
}

// linkTargets returns the faulty links and those of replication. The target of a replication link
// covers the copy that waits on it, and stays while the link is cut, even after a failover.
func (f *Frame) linkTargets() (targets []Target) {
	add := func(from, to string, at point) {
		known := func(t Target) bool { return t.Thing == linkThing(from, to) || t.Thing == linkThing(to, from) }
		if slices.ContainsFunc(targets, known) {
			return
		}

		width := 0.
		if w := f.wire(from, to); w[0].y == w[3].y && !f.sagsUnderSign(w) {
			width = min(math.Abs(w[3].x-w[0].x), minRoute) - 12
		}
		targets = append(targets, Target{linkThing(from, to), around(at, width)})
	}

	for _, l := range f.faults {
		if f.opts.Detailed || (f.isReplicated(l.From) && f.isReplicated(l.To) && !f.inUse(l)) {
			add(l.From, l.To, l.at)
		}
	}
	for _, j := range f.nodes {
		if n := &f.state.Nodes[j]; f.has(string(n.Follows)) {
			from, to := string(n.Follows), string(n.ID)
			wire := f.wire(from, to)
			place := .5
			if f.sagsUnderSign(wire) {
				place = .75
			}
			add(from, to, wire.at(place))
		}
	}
	return targets
}

// sagsUnderSign reports whether a link between two nodes sags in free play, where its sign must stay on it.
func (f *Frame) sagsUnderSign(w curve) bool {
	return f.tappable() && f.opts.Rules == nil && w[1].y != w[0].y
}

// messageTargets returns the messages that Draw has drawn.
func (f *Frame) messageTargets() (targets []Target) {
	for i := range f.playhead.Messages {
		m := &f.playhead.Messages[i]
		if at, drawn := f.places[m.Name]; drawn && !m.Lost {
			targets = append(targets, Target{taptarget.Thing{Kind: taptarget.Msg, Name: m.Name}, around(at, 0)})
		}
	}
	return targets
}

// reliesOn reports whether node j has a client's key, or counts towards the lock that it believes it holds.
// A replica's copy matters only if the client has counted it.
func (f *Frame) reliesOn(c *trace.ClientState, j int) bool {
	n := &f.state.Nodes[j]
	k := n.Key(c.Key)
	hasKey := k != nil && k.Owner == string(c.ID) && !n.Down
	if belief.Counted(c, j) {
		return hasKey || c.Belief != nil
	}
	return hasKey && n.Role != trace.RoleReplica
}

// tieTargets lets a pointer select the link from a client to its key by their line. Those are too many
// to be tab stops, so keyboard users select them from the list of all objects.
func (f *Frame) tieTargets() {
	f.part("tie-targets", "", "")
	defer f.End()
	for i := range f.state.Clients {
		c := &f.state.Clients[i]
		for _, j := range f.nodes {
			from, to := string(c.ID), string(f.state.Nodes[j].ID)
			if f.reliesOn(c, j) && !faulty(f.state.Link(from, to)) {
				f.S(`<g class="hold" data-thing="`)
				f.Escape(linkThing(from, to).String())
				f.S(`" aria-hidden="true">`)
				f.stroke("hit", f.wire(from, to), 1)
				f.close()
			}
		}
	}
}
