package motion

import (
	"slices"
	"strconv"

	"lockstep/internal/picture/labels"
	"lockstep/internal/picture/pacing"
	"lockstep/sim/trace"
	"lockstep/web/truth"
)

// tallyHeight is what a client's slots add to its height.
const tallyHeight = 54

// minSlotWidth is the least width of a client, for each node, at which its slots can be read.
const minSlotWidth = 12

// slot returns the center and radius of a client's slot for a node. The slots are in the nodes' order.
func (f *Frame) slot(c *trace.ClientState, node trace.NodeID) (at point, radius float64) {
	b, n := f.boxes[string(c.ID)], float64(len(c.Nodes))
	if f.stepper != nil {
		return point{f.boxes[string(node)].midX(), b.y + 21}, 13
	}
	step := min(b.w*.88/n, 36)
	return point{b.midX() + (float64(slices.Index(c.Nodes, node))-(n-1)/2)*step, b.y + 23}, step * .41
}

// majority returns how many votes a client needs. A library with a bug may need fewer than it should.
func (f *Frame) majority(c *trace.ClientState) int {
	for _, cue := range f.o.Moment.Script.Cues[:min(len(f.o.Moment.Script.Cues), 200)] {
		if cue.Kind == trace.Decide && cue.Who == string(c.ID) && cue.Need > 0 {
			return cue.Need
		}
	}
	if c.Count != nil && c.Count.Need > 0 {
		return c.Count.Need
	}
	return len(c.Nodes)/2 + 1
}

// vote returns the answer of node j to a client's current attempt.
func (f *Frame) vote(c *trace.ClientState, j int) trace.Vote {
	switch {
	case c.Down, c.Belief == nil && (c.Phase == trace.PhaseDone || c.Phase == trace.PhaseGiveBack):
		return trace.NotAsked
	case len(f.st.Resources) == 0 && c.OKs == 0 && truth.Holds(f.st, c, j): // a sandbox shows only where the key is
		return trace.Granted
	}
	return c.Votes[j]
}

// slots draws a client's slots, one for each node, and returns the number of its votes.
func (f *Frame) slots(c *trace.ClientState) (granted int) {
	for j := range f.st.Nodes {
		node := f.st.Nodes[j].ID
		if !slices.Contains(c.Nodes, node) {
			continue
		}
		switch at, r := f.slot(c, node); f.vote(c, j) {
		case trace.Granted:
			granted++
			f.sign("vote solid", labels.IconCheck, at, r)
		case trace.Refused:
			f.sign("refusal plain edge", labels.IconCross, at, r)
		case trace.NoAnswer:
			f.sign("timeout amber", labels.IconClock, at, r)
		default:
			f.Circle("slot", unit(at.x), unit(at.y), unit(r))
		}
	}
	return granted
}

func (f *Frame) count(c *trace.ClientState, granted int) labels.Text {
	return labels.Say("motion.votes", "n", strconv.Itoa(granted), "of", strconv.Itoa(len(c.Nodes)), "need", strconv.Itoa(f.majority(c)))
}

// tally draws a client's slots above the count of its votes.
func (f *Frame) tally(c *trace.ClientState) {
	b, class, granted := f.boxes[string(c.ID)], "muted mid", f.slots(c)
	if granted >= f.majority(c) {
		class = "strong mid"
	}
	count := f.count(c, granted)
	if !slices.ContainsFunc(f.nodes, func(j int) bool { return f.vote(c, j) != trace.NotAsked }) {
		count.Key = "motion.votes.needed"
	}
	if f.fits("strong", b.w-6, count) {
		f.label(class, b.midX(), b.y+48, f.fit("strong", b.w-6, count))
	}
}

// voter returns the client that counts x as a vote, or nil.
func (f *Frame) voter(x *pacing.Flight) *trace.ClientState {
	if c := f.st.Client(trace.ClientID(x.To)); c != nil && x.Purpose == trace.ToAcquire && f.tallied && f.counts(c) {
		return c
	}
	return nil
}
