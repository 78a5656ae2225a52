// Package keyevents reduces a trace to the few events that are worth a sentence.
//
// A beat's lead describes a message in flight: "B asks for the lock." Its result is added when the
// message lands: "Redis refuses." A crash or an expiry has only a result. A beat depends on nothing
// after its own instant. To tell an event is to add a beat for it. Routine, such as a renewal, is told
// once, and most of it becomes news again after a fault.
//
// Package pacing decides when each beat appears. Package narrate has a sentence for every event.
package keyevents

import (
	"lockstep/sim/trace"
	"lockstep/web/playground/shop"
)

// A Beat is an event worth a sentence.
type Beat struct {
	Kind         Kind
	Who          string
	Lead, Result Sentence
	Opens        int  // index of the Send event that the lead describes, or else Event
	Event        int  // index of the event that the result describes
	Quick        bool // a shop's routine order, for which playback does not slow down
	Interrupts   bool // a tap in a shop, which replaces the caption of the tap before it
}

// Kind classifies a beat.
type Kind uint8

// The kinds. Those up to GaveUp are routine.
const (
	Acquired Kind = iota + 1
	Refused
	Renewed
	Wrote
	Skipped // a client finds that there is nothing to do
	Released
	GaveUp

	Step // one of Redlock's five steps
	Fault
	Healed
	Expired
	Promoted
	Stopped // a client cannot finish its work
	Overlap // a second client acquires the lock
	Violation
	Rejected
	Damage
	Closed // a shop ends
)

// Routine reports whether beats of this kind occur while all goes well.
func (k Kind) Routine() bool { return k <= GaveUp }

// injected reports whether beats of this kind tell a fault or its end.
func (k Kind) injected() bool { return k == Fault || k == Healed }

// Of returns the beats of a run. If origin is not nil, the events continue a live session from that
// state, which Of does not modify.
func Of(origin *trace.State, events []*trace.Event) []Beat {
	if len(events) == 0 {
		return nil
	}

	s := story{
		st:         new(trace.State),
		events:     events,
		live:       origin != nil,
		clients:    make(map[string]*client),
		awaited:    make(map[string]*trace.Event),
		lostHolder: make(map[string]string),
		election:   noElection,
		told:       make(map[topic]bool),
	}
	if origin != nil {
		s.st = origin.Clone()
	} else if shop.Is(events[0]) {
		s.shop = new(shopStory)
	}

	for i, e := range events {
		if i == 0 || e.T != events[i-1].T {
			s.beginInstant(i)
		}
		s.index = i
		s.read(e)
	}
	return s.beats
}

// A story reads a run event by event, and collects its beats.
type story struct {
	events []*trace.Event
	live   bool       // the events continue a live session
	shop   *shopStory // nil unless the run is a shop

	index      int            // of the current event
	st         *trace.State   // before the current event, and without messages
	violations []*trace.Event // of the current instant

	// What the trace's state lacks.
	clients    map[string]*client
	awaited    map[string]*trace.Event // the Send events of acquisition replies and promotions in flight, by message
	lostHolder map[string]string       // by crashed node, the holder whose key it lost
	race       *race                   // the latest one, or nil
	election   int                     // index of the request for votes in progress, or noElection

	// What has been told.
	beats         []Beat
	told          map[topic]bool // false for a topic that has become news again
	stepsBegun    bool           // a client has begun the attempt that could introduce Redlock's steps
	trafficDamage bool           // the first violation of a run with traffic has been told
}

const noElection = -1

// clientState returns the state of a client, or nil if the machine is not one.
func (s *story) clientState(who string) *trace.ClientState { return s.st.Client(trace.ClientID(who)) }

// lastBeat returns the latest beat, or nil.
func (s *story) lastBeat() *Beat {
	if len(s.beats) == 0 {
		return nil
	}
	return &s.beats[len(s.beats)-1]
}

// beginInstant collects the violations that share a time with the event at an index. A violation follows
// its cause in the trace, but the beat of that cause must mention it.
func (s *story) beginInstant(first int) {
	s.violations = s.violations[:0]
	for _, e := range s.events[first:] {
		if e.T != s.events[first].T {
			break
		}
		if e.Kind == trace.Violation {
			s.violations = append(s.violations, e)
		}
	}
}

// violated returns the first of these rules that a client violates in the current instant, or nil.
func (s *story) violated(who string, rules ...string) *trace.Event {
	for _, rule := range rules {
		for _, v := range s.violations {
			if v.Who == who && v.Rule == rule {
				return v
			}
		}
	}
	return nil
}

// read tells an event if it is worth a beat, and then applies it to the state.
func (s *story) read(e *trace.Event) {
	traffic := s.st.HasTraffic()
	handled := s.live && s.readServer(e)
	if !handled {
		s.readEvent(e, traffic)
	}

	message := e.Kind == trace.Send || e.Kind == trace.Deliver || e.Kind == trace.Timeout
	if !traffic && !message {
		s.st.Apply(e)
	}
}

// readEvent tells the faults and failures of any run. Beyond those, a run with traffic has a beat only
// for its first violation.
func (s *story) readEvent(e *trace.Event, traffic bool) {
	switch {
	case e.Kind == trace.Fault:
		s.fault(e)
	case e.Kind == trace.Heal:
		s.heal(e)
	case e.Kind == trace.Drop && e.Why == trace.WhyDropped:
		s.messageFault(trace.WhatDrop, e.Msg)
	case e.Kind == trace.Failure:
		s.failure(e)
	case e.Kind == trace.End && s.shop != nil:
		s.closeShop()
	case !traffic:
		s.readLockEvent(e)
	case e.Kind == trace.Violation && !s.trafficDamage:
		s.trafficDamage = true
		s.tell(Damage, e.Who, say("rule."+e.Rule))
	}
}

func (s *story) readLockEvent(e *trace.Event) {
	switch e.Kind {
	case trace.Send:
		s.send(e)
	case trace.Deliver:
		s.deliver(e)
	case trace.Timeout:
		s.timeout(e)
	case trace.Phase:
		s.phase(e)
	case trace.Exec:
		s.exec(e)
	case trace.Decide:
		s.decide(e)
	case trace.Hold:
		s.hold(e)
	case trace.Extend:
		s.renew(e.Who)
	case trace.Enter:
		s.enter(e)
	case trace.Lost, trace.Leave:
		s.stop(e)
	case trace.Expire:
		s.expire(e)
	case trace.Promote:
		s.promote(e.Node)
	case trace.Read:
		s.readResource(e)
	case trace.Write:
		s.write(e)
	case trace.Violation:
		s.violation(e)
	}
}

// sent returns the index of a message's Send event, or -1 if that was before the first event.
func (s *story) sent(msg string) int {
	i := s.index
	for i >= 0 && (s.events[i].Kind != trace.Send || s.events[i].Msg != msg) {
		i--
	}
	return i
}
