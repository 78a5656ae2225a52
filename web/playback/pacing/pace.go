package pacing

import (
	"math"

	"lockstep/sim/analysis/livereading"
	"lockstep/sim/trace"
	"lockstep/web/playback/keyevents"
	"lockstep/web/playback/walltime"
	"lockstep/web/playground/shop"
)

const ms = walltime.Millisecond

// Wall times at normal speed.
const (
	FlightTime = 850 * ms  // every message
	PassTime   = 550 * ms  // an accepted write passes the guard
	FallTime   = 1000 * ms // a waiting message is lost
	MaxStep    = 7500 * ms // from one caption of a built-in lesson to the next

	fanGap      = 60 * ms   // between requests that fly together
	tallyGap    = 300 * ms  // between replies that fly together
	windUp      = 400 * ms  // before a write leaves
	compareTime = 1200 * ms // a guard compares a write with what it has seen
	glanceTime  = 200 * ms  // a guard has nothing to compare it with
	restLanding = 250 * ms
	longestRest = 1300 * ms
)

// slow is the simulated time beyond which two events are not concurrent.
const slow = 20 * trace.Millisecond

// restAfter returns for how long nothing else starts after an event.
func restAfter(e *trace.Event) walltime.Span {
	switch e.Kind {
	case trace.Deliver, trace.Drop, trace.Timeout, trace.Release, trace.Answer:
		return restLanding
	case trace.Decide:
		return 300 * ms
	case trace.SDown:
		return 400 * ms
	case trace.Exec, trace.Replicate, trace.Result:
		return 450 * ms
	case trace.Hold, trace.Enter, trace.Lost, trace.Heal, trace.Demote:
		return 600 * ms
	case trace.Write, trace.Read, trace.Expire, trace.Violation, trace.Failure:
		return 900 * ms
	case trace.Fault:
		return 1200 * ms
	case trace.Promote:
		return longestRest
	}
	if livereading.KindOf(e) != "" {
		return 600 * ms
	}
	return 0
}

// quiet returns the wall time of a gap in which nothing is shown. It grows with the logarithm of the gap:
// 250 ms plays in 400 ms, 750 ms in 800 ms, and nothing takes more than 1.8 s.
func quiet(gap trace.Duration) walltime.Span {
	const (
		unit              = 250 * trace.Millisecond
		millisPerDoubling = 400
		maxMillis         = 1800
	)
	if gap < slow {
		return 0
	}
	doublings := math.Log2(1 + float64(gap)/float64(unit))
	return walltime.Span(min(maxMillis, math.Round(millisPerDoubling*doublings))) * ms
}

// inRealTime returns the wall time of a gap that is neither stretched nor shortened.
func inRealTime(gap trace.Duration) walltime.Span {
	return walltime.Span(gap/trace.Microsecond) * walltime.Microsecond
}

// maxRealTimeGap is the longest gap that an empty cluster plays in real time. Only an edited link
// has a longer one, and at 50 minutes the arithmetic of TimeAt would overflow.
const maxRealTimeGap = 30 * trace.Minute

// A pacer gives items their wall times, one after the other. As a rule, an item appears when the one
// before it has come to rest. Related items overlap: five requests to five nodes land fanGap apart.
type pacer struct {
	start        *trace.State
	lastProgress trace.Time // of the run's last acquisition or write

	free     walltime.Span // when the next item may start
	now      trace.Time    // the latest simulated time so far
	previous *item
	landed   *item           // the latest landing, if others may still join it
	guards   map[string]bool // for each guarded resource, whether it has something to compare with
}

// pace sets the wall times of the shown items, which are in order of appearance, and of their flights.
func pace(start *trace.State, order []*item) {
	p := pacer{
		start:        start,
		lastProgress: lastProgress(order),
		now:          start.T,
		previous:     &item{Event: new(trace.Event)},
		guards:       make(map[string]bool),
	}
	for _, r := range start.Resources {
		if r.Guard != "" && r.Guard != "none" {
			p.guards[r.ID] = r.Fence > 0 || r.Version > 0
		}
	}

	if len(order) > 0 && order[0].Kind == trace.Send {
		p.free = tolerance // the caption of a fault that sets up the run precedes its first message
	}
	for _, it := range order {
		p.add(it)
	}
}

// add schedules the quiet time before an item, the item itself, and the rest after it.
func (p *pacer) add(it *item) {
	it.wait = p.quietBefore(it)
	if it.wait > 0 {
		p.free += it.wait
		p.landed = nil
	}

	rest := p.place(it)
	if it.Kind == trace.Timeout {
		it.flight.TimedOut = it.at
	}

	p.free = max(p.free, it.at+rest)
	it.rest = p.free
	p.now = max(p.now, it.T)
	p.previous = it
}

// quietBefore returns the wall time of the gap before an item.
func (p *pacer) quietBefore(it *item) walltime.Span {
	gap := it.T.Sub(p.now)
	switch {
	case gap < slow, p.observedTogether(it):
		return 0
	case trace.InEmptyCluster(p.start) && gap <= maxRealTimeGap:
		return inRealTime(gap)
	case shop.In(p.start):
		return shopWait(gap, it.T > p.lastProgress)
	}
	return quiet(gap)
}

// observedTogether reports whether a live session has read both an item and the previous one from its servers.
func (p *pacer) observedTogether(it *item) bool { return it.observed && p.previous.observed }

// place sets when an item appears, and returns the rest after it. The first three cases cut short an item
// of any kind, so they come first.
func (p *pacer) place(it *item) walltime.Span {
	switch {
	case it.isQuick():
		p.hurry(it)
		return 0
	case trace.InEmptyCluster(p.start) && it.flight == nil: // only the sentinels' messages stop the clock
		it.at = p.free
		return 0
	case it.brief:
		it.at = p.free
		p.landed = nil
		return 4 * tolerance
	case it.Kind == trace.Send:
		return p.send(it)
	case it.lands():
		return p.land(it)
	case it.isEffect():
		it.at = p.previous.at + p.guardTime(it)
		it.flight.Decided = it.at
		p.previous.at = it.at // the state changes with the effect
	case it.wait == 0 && it.Kind == trace.Violation:
		it.at = p.previous.at // a violation appears with its cause
	case keyevents.ExpiresByJump(p.previous.Event, it.Event):
		it.at = p.previous.at
	case p.continuesSeries(it):
		it.at = p.previous.at + fanGap
	default:
		it.at = p.free
		p.landed = nil
	}
	return restAfter(it.Event)
}

// continuesSeries reports whether an item is one of several alike, such as one key's expiry on five nodes.
func (p *pacer) continuesSeries(it *item) bool {
	if it.wait != 0 {
		return false
	}
	shopTaps := shop.In(p.start) && it.isTap() && p.previous.isTap()
	return shopTaps || p.observedTogether(it) || it.Kind == p.previous.Kind
}

// send places a Send item, and returns the rest after it. Unless the message is slow, its departure is
// provisional: land moves it to FlightTime before the landing.
func (p *pacer) send(it *item) walltime.Span {
	f := it.flight
	if f.Slow {
		return p.sendSlow(it)
	}

	it.at = p.free
	f.Start = p.free
	switch {
	case f.IsReply && it.wait == 0 && p.previous.Kind != trace.Hold:
		it.at = p.previous.at
	case f.Purpose == trace.ToWrite:
		return windUp
	}
	return 0
}

// sendSlow is like send, for a message that flies halfway and waits there.
func (p *pacer) sendSlow(it *item) walltime.Span {
	f := it.flight
	it.at = p.free
	if it.wait == 0 && p.previous.Kind == trace.Send {
		if before := p.previous.flight; before.Slow && before.Purpose == f.Purpose {
			it.at = before.Start + fanGap
		}
	}

	f.Start = it.at
	if f.Purpose == trace.ToWrite {
		f.Start += windUp
	}
	p.landed = nil
	return f.Start - it.at + FlightTime
}

// land places a Deliver or Drop item, and returns the rest after it.
func (p *pacer) land(it *item) walltime.Span {
	f := it.flight
	travel := FlightTime
	rest := restLanding
	if f.lostWhileWaiting() {
		travel = 0
		rest = FallTime
	}

	it.at = p.free + travel
	if p.joins(f) {
		gap := fanGap
		if f.IsReply {
			gap = tallyGap
		}
		it.at = max(p.landed.at+gap, p.previous.at, f.Start+travel)
	}

	f.End = it.at
	if !f.Slow {
		f.Start = f.End - FlightTime
		f.takeTwinAlong()
	}
	p.landed = it
	return rest
}

// lostWhileWaiting reports whether a message is lost halfway, where it has been waiting.
func (f *Flight) lostWhileWaiting() bool { return f.Slow && f.Lost }

// takeTwinAlong makes the other copy of a duplicated request leave together with f. The two land in turn.
func (f *Flight) takeTwinAlong() {
	twin := f.Twin
	if twin == nil || twin.T != f.T {
		return
	}
	if twin.End == Never && !twin.Slow && !twin.Lost {
		twin.Start = f.Start
		twin.Slow = true
	}
}

// joins reports whether f flies together with the message that landed last. Writes take turns,
// because their order is the story.
func (p *pacer) joins(f *Flight) bool {
	if p.landed == nil || f.Purpose == trace.ToWrite {
		return false
	}
	other := p.landed.flight
	sameWire := other.From == f.From && other.To == f.To
	return other.Purpose == f.Purpose && other.IsReply == f.IsReply && f.Start < other.End && !sameWire
}

// guardTime returns how long a resource's guard checks a request, and records that the guard has seen one.
func (p *pacer) guardTime(it *item) walltime.Span {
	seen, guarded := p.guards[it.Resource]
	if !guarded || (it.Kind == trace.Read && it.OK && it.Fence == 0) {
		return 0
	}
	p.guards[it.Resource] = true
	p.landed = nil

	switch {
	case !it.OK || it.Why != "":
		return compareTime
	case seen && it.Fence > 0:
		return compareTime + PassTime
	}
	return glanceTime + PassTime
}
