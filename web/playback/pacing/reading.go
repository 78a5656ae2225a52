package pacing

import (
	"slices"
	"sort"

	"lockstep/sim/trace"
	"lockstep/web/playback/keyevents"
	"lockstep/web/playback/walltime"
)

// A span is a period of wall time, without its end.
type span struct{ from, to walltime.Span }

// A wait is time that a script spends only on reading a caption.
type wait struct {
	span
	before walltime.Span // the position that it precedes in the script without waits
	step   bool          // the caption is one of Redlock's steps
}

// tolerance covers the microseconds that keep simultaneous events in order.
const tolerance = ms

// caption gives each beat its time, and makes the script wait wherever a beat would replace one that
// is still being read. For example, a caption that takes 2 s to read, 1.5 s before the next, adds a wait
// of 0.5 s.
//
// A message must not freeze in midair, so the script waits only while none is flying. Beats that fall
// within one flight take turns after it.
func (s *Script) caption(told []keyevents.Beat, items []*item) {
	c := captioner{
		script:      s,
		movements:   movements(items),
		departures:  make(map[int]walltime.Span, len(s.Flights)),
		hasReadings: slices.ContainsFunc(items, func(it *item) bool { return it.observed }),
		lastResult:  -1,
	}
	for _, f := range s.Flights {
		if f.Seq > 0 {
			c.departures[f.Seq] = f.Start
		}
	}

	for _, beat := range told {
		c.add(beat)
	}
	c.finish()
	s.insertWaits()
}

// A captioner adds captions and waits to a script. Until insertWaits, the positions of cues and flights
// do not include the waits, and [Script.delayed] converts them. A Caption's times do include them.
type captioner struct {
	script      *Script
	movements   []span
	departures  map[int]walltime.Span // of the flights, by the Seq of their Send event
	hasReadings bool                  // a live session has read changes from its servers, which must appear without delay

	last       Caption
	lastResult walltime.Span // the position of the last caption's event, or -1
}

// add appends the caption of a beat.
func (c *captioner) add(beat keyevents.Beat) {
	s := c.script
	result := s.Cues[beat.Event].Position
	move := movementAt(c.movements, result)
	lead := c.leadPosition(beat, result, move)

	if c.last.Quick || beat.Interrupts { // routine gives way to news at once
		c.last.Until = min(c.last.Until, max(s.delayed(lead), c.last.At+4*tolerance))
	}
	c.waitForLast(lead, result, move)

	next := Caption{Beat: beat, From: max(s.delayed(lead), c.last.Until)}
	next.At = max(s.delayed(result), next.From)
	resultRead := next.At + keyevents.ReadingTime(beat.Result)
	bothRead := next.From + keyevents.ReadingTime(beat.Lead, beat.Result)
	next.Until = max(resultRead, bothRead) + 2*tolerance
	next.Rest = max(next.At, s.delayed(max(move.to-2*tolerance, result)))

	late := next.At > s.delayed(result)
	if late || beat.Kind == keyevents.Step { // nothing else happens until the caption has been read
		end := max(move.to, result+1)
		s.waitBefore(end, next.Until-s.delayed(end), beat.Kind)
	}

	if n := len(s.Captions); n > 0 {
		s.Captions[n-1].Rest = min(c.last.Rest, next.From-2*tolerance)
	}
	s.Captions = append(s.Captions, next)
	c.last = next
	c.lastResult = result
}

// leadPosition returns where a beat's lead is due: when its message leaves, but not before the last
// caption's result. The beat's own result is due at the position result, within the movement move.
func (c *captioner) leadPosition(beat keyevents.Beat, result walltime.Span, move span) walltime.Span {
	departure, flies := c.departures[c.script.Cues[beat.Opens].Seq]
	if !flies || beat.Opens == beat.Event {
		return result
	}
	if lead := min(departure, result); lead > c.lastResult {
		return lead
	}
	return max(move.from, c.lastResult)
}

// waitForLast makes time to read the last caption. The wait precedes the movement of the next lead, or
// else that of the next result, provided that the movement begins after the last caption's result. Failing
// that, it precedes the result itself.
func (c *captioner) waitForLast(lead, result walltime.Span, resultMove span) {
	s := c.script
	leadMove := movementAt(c.movements, lead)
	switch {
	case leadMove.from > c.lastResult:
		s.waitBefore(leadMove.from, c.last.Until-s.delayed(lead), c.last.Kind)
	case resultMove.from > c.lastResult:
		s.waitBefore(resultMove.from, c.last.Until-s.delayed(resultMove.from), c.last.Kind)
	case result > c.lastResult && !c.hasReadings && !s.isFlying(result):
		s.waitBefore(result, c.last.Until-s.delayed(result), c.last.Kind)
	}
}

// isFlying reports whether a message is moving, or is being checked by a guard, at a position. One that
// waits halfway is not.
func (s *Script) isFlying(at walltime.Span) bool {
	return slices.ContainsFunc(s.Flights, func(f *Flight) bool {
		end := f.End
		if f.Decided != Never {
			end = max(end, f.Decided)
		}
		leaves := f.Start < at && at <= f.Start+f.Takes()
		arrives := f.End-f.Takes() < at && at <= end
		return leaves || arrives
	})
}

// finish makes time to read the final caption before the End event, or after it if that is what it describes.
func (c *captioner) finish() {
	s := c.script
	end := s.End + 1
	if n := len(s.Cues); n > 0 && s.Cues[n-1].Kind == trace.End && c.last.Kind != keyevents.Closed {
		end = s.Cues[n-1].Position
	}
	s.waitBefore(end, c.last.Until-s.delayed(end), c.last.Kind)
}

// movements returns the periods in which something moves or comes to rest, in order.
func movements(items []*item) (merged []span) {
	var all []span
	add := func(from, to walltime.Span) { // nearly sorted already
		i := len(all)
		for i > 0 && all[i-1].from > from {
			i--
		}
		all = slices.Insert(all, i, span{from, to})
	}
	for _, it := range items {
		if !it.shown {
			continue
		}
		if f := it.flight; it.lands() && !f.lostWhileWaiting() {
			departure := max(f.Start, f.End-f.Takes())
			add(min(departure, it.at), it.rest)
		} else if it.rest > it.at {
			add(it.at, it.rest)
		}
	}

	for _, next := range all {
		if n := len(merged); n > 0 && next.from < merged[n-1].to {
			merged[n-1].to = max(merged[n-1].to, next.to)
		} else {
			merged = append(merged, next)
		}
	}
	return merged
}

// movementAt returns the movement at a position, or else an empty one there.
func movementAt(moves []span, at walltime.Span) span {
	i := sort.Search(len(moves), func(i int) bool { return moves[i].to > at })
	if i < len(moves) && moves[i].from <= at {
		return moves[i]
	}
	return span{at, at}
}

// waitBefore adds a wait of length d, if that is positive, for reading a beat of some kind.
func (s *Script) waitBefore(at, d walltime.Span, kind keyevents.Kind) {
	if d <= 0 || s.RealTime {
		return
	}
	if n := len(s.waits); n > 0 {
		at = max(at, s.waits[n-1].before)
	}
	from := s.delayed(at)
	s.waits = append(s.waits, wait{span: span{from, from + d}, before: at, step: kind == keyevents.Step})
}

// delayed adds to a position the waits that precede it.
func (s *Script) delayed(at walltime.Span) walltime.Span {
	i := sort.Search(len(s.waits), func(i int) bool { return s.waits[i].before > at })
	if i == 0 || at == Never {
		return at
	}
	return at + s.waits[i-1].to - s.waits[i-1].before
}

// insertWaits delays everything by the waits before it.
func (s *Script) insertWaits() {
	if len(s.waits) == 0 {
		return
	}

	for i := range s.Cues {
		c := &s.Cues[i]
		c.Position = s.delayed(c.Position)
		c.At = s.delayed(c.At)
	}
	for _, f := range s.Flights {
		f.Start, f.End = s.delayed(f.Start), s.delayed(f.End)
		f.Decided = s.delayed(f.Decided)
		f.TimedOut = s.delayed(f.TimedOut)
	}

	s.clock = s.clockWithWaits()
	s.End = s.clock[len(s.clock)-1].at
}

// clockWithWaits returns the delayed ticks, and two more for each wait, between which simulated time stands still.
func (s *Script) clockWithWaits() []tick {
	clock := make([]tick, 0, len(s.clock)+2*len(s.waits))
	waits := s.waits
	passWaits := func(until walltime.Span) {
		for ; len(waits) > 0 && waits[0].before <= until; waits = waits[1:] {
			t := s.TimeAt(waits[0].before - 1)
			clock = append(clock, tick{waits[0].from - 1, t}, tick{waits[0].to - 1, t})
		}
	}

	for _, k := range s.clock {
		passWaits(k.at)
		clock = append(clock, tick{s.delayed(k.at), k.t})
	}
	passWaits(Never)
	return clock
}
