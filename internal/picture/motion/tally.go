package motion

import (
	"strings"

	"lockstep/internal/picture/labels"
	"lockstep/internal/picture/pacing"
	"lockstep/sim/trace"
	"lockstep/web/truth"
)

// tallyHeight is what a client's slots add to its height.
const tallyHeight = 60

// minSlotWidth is the least width of a client, for each node, at which its slots can be read.
const minSlotWidth = 12

// slot returns the center and radius of one of a client's slots. A gap follows the majority.
func (f *Frame) slot(c *trace.ClientState, i int) (at point, radius float64) {
	b, n := f.boxes[string(c.ID)], float64(len(c.Nodes))
	gap := b.w / 17
	step := min((b.w-2.7*gap)/n, 40)
	x := b.midX() + (float64(i)-(n-1)/2)*step - gap/2
	if i >= f.majority(c) {
		x += gap
	}
	return point{x, b.y + 25}, step * .41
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

// votes counts the answers to a client's current attempt.
func (f *Frame) votes(c *trace.ClientState) (granted, refused, late int) {
	if c.Down || c.Belief == nil && (c.Phase == trace.PhaseDone || c.Phase == trace.PhaseGiveBack) {
		return 0, 0, 0
	}
	for _, v := range c.Votes {
		switch v {
		case trace.Refused:
			refused++
		case trace.NoAnswer:
			late++
		}
	}
	if len(f.st.Resources) == 0 && c.OKs == 0 { // a sandbox shows only where the key is
		return truth.Count(f.st, c), refused, late
	}
	return c.OKs, refused, late
}

// tally draws a client's slots. Grants fill them from the left, and refusals and timeouts from the
// right. A line marks the majority.
func (f *Frame) tally(c *trace.ClientState) {
	granted, refused, late := f.votes(c)
	b, n, need := f.boxes[string(c.ID)], len(c.Nodes), f.majority(c)
	for i := range n {
		switch at, r := f.slot(c, i); {
		case i < granted:
			f.sign("vote solid", labels.IconCheck, at, r)
		case i >= n-refused:
			f.sign("refusal plain edge", labels.IconCross, at, r)
		case i >= n-refused-late:
			f.sign("timeout amber", labels.IconClock, at, r)
		default:
			f.Circle("slot", unit(at.x), unit(at.y), unit(r))
		}
	}
	before, _ := f.slot(c, need-1)
	after, _ := f.slot(c, need)
	x, line, class := (before.x+after.x)/2, "majority", "muted end"
	if granted >= need {
		line, class = "majority reached", "strong end"
	}
	f.stroke(line, straight(point{x, b.y + 7}, point{x, b.y + tallyHeight - 3}), 1)
	if text, room := labels.Say("motion.majority"), x-b.x-9; f.fits("strong", room, text) {
		f.say(class, x-6, b.y+50, room, text)
	}
}

// voter returns the client that counts x as a vote, or nil.
func (f *Frame) voter(x *pacing.Flight) *trace.ClientState {
	if c := f.st.Client(trace.ClientID(x.To)); c != nil && x.Purpose == trace.ToAcquire && f.tallied && f.counts(c) {
		return c
	}
	return nil
}

// slotFor returns the slot that a vote flies to.
func (f *Frame) slotFor(c *trace.ClientState, x *pacing.Flight) (at point, radius float64) {
	attempt, earlier := x.Msg[:strings.LastIndexByte(x.Msg, '/')+1], 0
	for _, other := range f.o.Moment.Script.Flights {
		alike := other.IsReply && other.OK == x.OK && other.Purpose == x.Purpose && !other.Lost
		if alike && other.End < x.End && strings.HasPrefix(other.Msg, attempt) {
			earlier++
		}
	}
	if earlier %= len(c.Nodes); x.OK {
		return f.slot(c, earlier)
	}
	return f.slot(c, len(c.Nodes)-1-earlier)
}
