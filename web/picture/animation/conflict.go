package animation

import (
	"slices"

	"lockstep/sim/analysis/history"
	"lockstep/sim/trace"
	"lockstep/web/picture/labels"
	"lockstep/web/playground/shop"
)

// A conflict is a write that has just done damage or been rejected, because two clients were in the
// critical section. Playback rests there, so its evidence is drawn although one of them has left.
type conflict struct {
	overlap *trace.Event // the violation of mutual exclusion
	write   *trace.Event
}

// currentConflict returns the conflict whose writer still awaits its reply, or the zero value.
func (f *Frame) currentConflict() conflict {
	for i := range f.state.Clients {
		c := &f.state.Clients[i]
		if !c.Inside || c.Phase != trace.PhaseWrite {
			continue
		}

		hold := f.read.LastBy(c, trace.Hold)
		write := f.lastAccess(c)
		if hold == nil || write == nil || write.Kind != trace.Write {
			continue
		}
		if !blocked(write) && !shop.Overwrites(write) {
			continue
		}

		for j := range f.state.Broken {
			e := &f.state.Broken[j]
			x := conflict{overlap: e, write: write}
			duringHold := hold.Seq < e.Seq && e.Seq < write.Seq
			if e.Rule == trace.RuleMutualExclusion && duringHold && x.involves(write.Who) {
				return x
			}
		}
	}
	return conflict{}
}

func (x conflict) involves(who string) bool {
	return x.overlap != nil && (x.overlap.Who == who || x.overlap.With == who)
}

// conflictingRead returns what a client read, if a conflict has done damage because both of its
// clients read that. For a client that has sold from a stock, it adds what it wrote.
func (f *Frame) conflictingRead(who string) labels.Text {
	x := f.currentConflict()
	if !x.involves(who) || blocked(x.write) || x.write.Fence > 0 {
		return labels.Text{}
	}

	read := f.state.Latest(func(e *trace.Event) bool {
		return e.Kind == trace.Read && e.Who == who && e.Version == x.write.Base
	})
	if read == nil || f.state.Driven() {
		return labels.Text{}
	}

	r := f.state.Resource(read.Resource)
	last := f.lastAccess(f.state.Client(trace.ClientID(who)))
	if r.Kind == "stock" && shop.IsSale(last) && last.Base == read.Version {
		return labels.Say("scene.sold", "from", read.Value, "to", last.Value)
	}
	return labels.ReadResult(r, read.Value)
}

// conflictsSince reports whether a client is in a conflict with the lock that it acquired at about t.
func (f *Frame) conflictsSince(who string, t trace.Time) bool {
	x := f.currentConflict()
	if !x.involves(who) {
		return false
	}

	hold := f.state.Latest(func(e *trace.Event) bool {
		return e.Kind == trace.Hold && e.Who == who && e.Seq < x.overlap.Seq
	})
	return hold != nil && hold.T.Sub(t) <= sameMoment
}

// twoHolders marks the latest pair of clients that are both in the critical section. The overlap of the
// current conflict keeps its mark after it has ended, unless a challenge's story is about to show it.
func (f *Frame) twoHolders() {
	evidence := f.currentConflict().overlap
	if evidence != nil && f.opts.Rules != nil && history.SingleLock(f.state.History[0]) {
		evidence = nil
	}

	for i := len(f.state.Broken) - 1; i >= 0; i-- {
		e := &f.state.Broken[i]
		ongoing := f.inCriticalSection(e.Who) && f.inCriticalSection(e.With)
		if e.Rule == trace.RuleMutualExclusion && (ongoing || e == evidence) {
			f.overlapMark(e, ongoing)
			return
		}
	}
}

// overlapMark joins the two clients of a violation with a labelled line. If a guard stands between
// them and the data, the mark is only a warning.
func (f *Frame) overlapMark(violation *trace.Event, ongoing bool) {
	tone, key := "harm", "scene.two-believe"
	if !ongoing {
		key = "scene.two-held"
	}
	if r := f.state.Resource(violation.Resource); r != nil && checksRequests(r) {
		tone = "warning"
		if r.Guard != "fencing" {
			key = "motion.same-work"
		}
	}
	f.joinHolders(f.boxes[violation.With], f.boxes[violation.Who], tone, f.words.Say(key), f.ageOf(violation).over(300))
}

// joinHolders draws a labelled line between two boxes, with an opacity.
func (f *Frame) joinHolders(left, right box, tone, text string, alpha float64) {
	if left.x > right.x {
		left, right = right, left
	}
	line := straight(point{left.right() + 2, left.midY()}, point{right.x - 2, left.midY()})
	if gap := right.x - left.right(); gap < pillWidth(text)+16 || len(f.state.Clients) > 2 {
		line = f.archBetween(left, right)
	}

	f.part("overlap", "", "")
	f.group(tone, alpha)
	f.stroke("tie", line, 1)
	f.float("solid", text, line.at(.5))
	f.close()
	f.End()
}

// archBetween returns a line that hangs below two boxes. It goes over their tops if a gate, a bounce or
// the end of the picture leaves no room there.
func (f *Frame) archBetween(left, right box) curve {
	const inset, sag = 22, 42
	from := point{left.right() - min(left.w/2, inset), left.bottom()}
	to := point{right.x + min(right.w/2, inset), right.bottom()}
	bend := float64(sag)
	bounces := slices.ContainsFunc(f.state.Clients, func(c trace.ClientState) bool { return f.rejected(&c) != nil })
	if f.gated || bounces || len(f.state.Resources) == 0 {
		from.y, to.y = left.y, right.y
		bend = -28
	}
	return curve{from, {from.x, from.y + bend}, {to.x, to.y + bend}, to}
}
