// Package pacing maps a trace to wall time, so that one thing happens at a time.
//
// A message takes a millisecond and a TTL takes seconds, so no single playback rate suits both.
// [New] selects the events worth watching (select.go), adds what the trace only implies
// (derive.go), groups concurrent messages (volley.go) and gives everything its time (pace.go).
// It then adds the captions, and the time to read them (reading.go).
// Package player moves a playhead along the resulting [Script], and package animation draws one
// [Moment] of it.
//
// A position is a wall time, counted from the start of the script. A shown event takes wall time of its
// own, and the rest after it lets the viewer take it in. A message that is drawn is said to fly.
package pacing

import (
	"math"
	"slices"
	"sort"

	"lockstep/sim/analysis/livereading"
	"lockstep/sim/trace"
	"lockstep/web/playback/keyevents"
	"lockstep/web/playback/walltime"
	"lockstep/web/playground/shop"
)

// Never is the time of something that does not happen during the run.
const Never walltime.Span = math.MaxInt64 / 4

// A Script says when each event of a run appears.
type Script struct {
	Cues     []Cue         // one for each event, in the order of the trace
	Flights  []*Flight     // the messages that are drawn, in the order in which they were sent
	Captions []Caption     // the beats, in order
	Steps    []Step        // from 0 to LastStep, or none
	End      walltime.Span // when the last event has come to rest

	// LongOutage is set if a shop's events end in an outage that would be shortened if it recovered.
	LongOutage bool

	// RealTime is set for an empty cluster, whose TTLs count real seconds even with reduced motion.
	RealTime bool

	charted bool // the run is drawn as lanes or as a pile
	clock   []tick
	waits   []wait

	expected   []Cue         // the events of taps whose run has not loaded
	divergence walltime.Span // where that run leaves this one
}

// A Cue is the wall time of an event.
type Cue struct {
	*trace.Event
	Position walltime.Span // where the playhead passes it; positions increase along the trace
	At       walltime.Span // when it appears; before Position for a request that overtakes a reply
	Shown    bool          // it takes time of its own
	Flight   *Flight       // the message that it concerns, which may not fly; or nil
}

// A Flight is a message on its way.
type Flight struct {
	*trace.Event        // its Send
	Owner        string // the client or sentinel on whose behalf it travels
	IsReply      bool
	Fan          bool // the same request goes to several machines
	Slow         bool // it waits halfway while other things happen
	Lost         bool
	Twin         *Flight // the other copy of a request that the network duplicated, or nil
	Counterpart  *Flight // the reply to a request, or the request of a reply; or nil
	Start, End   walltime.Span
	Effect       *trace.Event  // what its recipient did with it, or nil
	Decided      walltime.Span // when that effect appears; after End if a guard checks it first
	TimedOut     walltime.Span // when its client stops waiting for the reply, or 0
	Suspected    trace.Time    // for a ping, when its sentinel gives up

	landing *trace.Event // its Deliver or Drop, or nil
	flies   bool         // it is drawn
	quick   bool         // it is part of a shop's routine
}

// Flies reports whether a message is drawn on its way. Otherwise it has no wall times.
func (f *Flight) Flies() bool { return f.flies }

// A tick ties simulated time to wall time. Time passes evenly between two ticks.
type tick struct {
	at walltime.Span
	t  trace.Time
}

// New returns the script of a run. If origin is not nil, the events continue a live session from
// that state.
func New(origin *trace.State, events []*trace.Event) *Script {
	start := origin
	if start == nil {
		start = new(trace.State)
		if len(events) > 0 {
			start.Apply(events[0])
		}
	}

	told := keyevents.Of(origin, events)
	if start.HasTraffic() && !Animated(start.History[0]) {
		s := chartScript(start.History[0], events)
		s.caption(told, nil)
		return s
	}

	items, waiting := selectItems(start, events)
	showSteps(told, items)
	if shop.In(start) {
		hurryRoutine(told, items)
		items = closePart(items)
	}
	if origin == nil { // a live session shows only what was observed
		items = derive(start, items)
	}
	for _, it := range items {
		it.observed = origin != nil && livereading.IsReading(origin, it.Event)
	}

	pace(start, inVolleys(items))

	s := &Script{RealTime: trace.InEmptyCluster(start), Flights: waiting, Cues: make([]Cue, 0, len(events))}
	s.LongOutage = slices.ContainsFunc(items, func(it *item) bool { return it.wait > longestWait })
	s.record(items)
	s.caption(told, items)
	s.findSteps(start)
	return s
}

// TimeAt returns the simulated time at a position.
func (s *Script) TimeAt(at walltime.Span) trace.Time {
	a, b := s.ticksAround(func(k tick) bool { return k.at > at })
	if b.at == a.at {
		return a.t
	}
	return a.t + (b.t-a.t)*trace.Time(at-a.at)/trace.Time(b.at-a.at)
}

// PositionOf returns the position of time t, where the events up to t have come to rest.
func (s *Script) PositionOf(t trace.Time) walltime.Span {
	a, b := s.ticksAround(func(k tick) bool { return k.t > t })
	if b.t == a.t {
		return a.at
	}
	return a.at + (b.at-a.at)*walltime.Span(t-a.t)/walltime.Span(b.t-a.t)
}

// ticksAround returns the first tick that is later, and the one before it.
func (s *Script) ticksAround(later func(tick) bool) (a, b tick) {
	if len(s.clock) == 0 {
		return a, b
	}
	i := sort.Search(len(s.clock), func(i int) bool { return later(s.clock[i]) })
	return s.clock[max(i-1, 0)], s.clock[min(i, len(s.clock)-1)]
}
