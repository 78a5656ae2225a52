package animation

import (
	"slices"
	"sort"

	"lockstep/sim/trace"
	"lockstep/web/playback/keyevents"
	"lockstep/web/playback/pacing"
)

// sameMoment is the simulated time within which two events belong to one moment of the story.
const sameMoment = 20 * trace.Millisecond

// maxRivals is the most clients whose simultaneous requests for the lock have a pill each.
const maxRivals = 3

// A subject holds the latest exchanges, as when B asks n4 for the lock, or else the latest events, as when
// a key expires on five nodes. A frame shows its subject until something else happens, so that it can be
// read without its caption.
type subject struct {
	exchanges []*exchange  // the latest first; the others are those of its rivals
	events    []pacing.Cue // of one kind, the latest first
}

// findSubject reads the past backward, as far as it belongs to the latest exchange or event.
func (f *Frame) findSubject() (s subject) {
	var step *pacing.Cue // in the stepper, the last event, if it is in a client's own code
	var movedOn []string // the clients that have since begun another phase

	past := f.past()
	for i := len(past) - 1; i >= 0; i-- {
		cue := &past[i]
		if len(s.exchanges) > 0 && s.exchanges[0].began().Sub(cue.T) > sameMoment {
			break
		}
		if f.opts.Stepping && cue.Seq < f.opts.Opens {
			break
		}

		if bounced(cue) || f.endsStory(cue) {
			return s
		}
		if isIncident(cue) {
			if len(s.exchanges) == 0 {
				s.events = series(past[:i+1])
			}
			return s
		}

		if cue.Kind == trace.Phase && !slices.Contains(movedOn, cue.Who) {
			movedOn = append(movedOn, cue.Who)
		}
		if f.opts.Stepping && i == len(past)-1 && cue.Flight == nil && f.isClient(cue.Who) {
			step = cue
		}
		if request := requestOf(cue); f.formsExchange(request) && (step == nil || step.Who == request.From) {
			s.add(request, cue.Kind == trace.Timeout, slices.Contains(movedOn, request.From))
		}
	}

	if len(s.exchanges) == 0 && step != nil {
		s.events = []pacing.Cue{*step}
	}
	return s
}

// bounced reports whether a cue is about a request that a gate has rejected. The bounce shows that exchange.
func bounced(cue *pacing.Cue) bool {
	request := requestOf(cue)
	if request == nil || request.Effect == nil {
		return false
	}
	return isAccess(request.Effect) && blocked(request.Effect) && request.Effect.Seq <= cue.Seq
}

// endsStory reports whether a cue ends a run whose verdict follows. An author's last caption may instead be
// about the last exchange.
func (f *Frame) endsStory(cue *pacing.Cue) bool {
	return cue.Kind == trace.End && !f.opts.Moment.Telling.Authored()
}

// isIncident reports whether a cue is a change to a machine that no client has asked for.
func isIncident(cue *pacing.Cue) bool {
	switch cue.Kind {
	case trace.Fault, trace.Heal, trace.Expire, trace.SDown, trace.Promote, trace.Demote:
		return cue.Shown
	}
	return cue.Kind == trace.Exec && cue.Who == trace.Operator
}

// series returns the last of some cues, and those of its kind that directly precede it.
func series(cues []pacing.Cue) (alike []pacing.Cue) {
	last := cues[len(cues)-1]
	for _, cue := range slices.Backward(cues) {
		if cue.Kind != last.Kind || last.T.Sub(cue.T) >= trace.Second {
			break
		}
		alike = append(alike, cue)
	}
	return alike
}

// requestOf returns the request that a cue is about, itself or through its reply, or nil.
func requestOf(cue *pacing.Cue) *pacing.Flight {
	if cue.Flight != nil && cue.Flight.IsReply {
		return cue.Flight.Counterpart
	}
	return cue.Flight
}

// formsExchange reports whether a request, which may be nil, is drawn as part of an exchange.
func (f *Frame) formsExchange(request *pacing.Flight) bool {
	if request == nil || !f.isClient(request.From) || !f.has(request.From) || !f.has(request.To) {
		return false
	}
	return f.opts.Stepping || f.replacesExchange(request)
}

// replacesExchange reports whether a request replaces the exchange before it, outside the stepper. A new
// holder's read and token do not, because the caption is still about its lock. Nor does a watchdog's
// renewal that coincides with a refusal.
func (f *Frame) replacesExchange(request *pacing.Flight) bool {
	beat := f.lastBeat()
	own := beat.Who == request.From
	toResource := f.state.Resource(request.To) != nil
	switch {
	case toResource && request.Purpose == trace.ToRead:
		return own && beat.Kind == keyevents.Skipped
	case toResource && request.Purpose == trace.ToNumber:
		return false
	case request.Purpose == trace.ToRelease && own && beat.Kind == keyevents.Released:
		return true
	case request.Purpose == trace.ToExtend && beat.Kind == keyevents.Refused:
		return request.Flies() && request.T.Sub(f.past()[beat.Event].T) > sameMoment
	}
	return request.Flies()
}

// lastBeat returns the last beat whose event has happened, or the zero value.
func (f *Frame) lastBeat() keyevents.Beat {
	beats := f.opts.Moment.Script.Captions
	next := sort.Search(len(beats), func(i int) bool { return beats[i].Event >= f.opts.Moment.Happened })
	if next == 0 {
		return keyevents.Beat{}
	}
	return beats[next-1].Beat
}

// add puts a request into its client's exchange, if it belongs to the subject. over says that the client
// has gone on to its next phase.
func (s *subject) add(request *pacing.Flight, timedOut, over bool) {
	for _, x := range s.exchanges {
		if x.client() == request.From {
			x.add(request, timedOut)
			return
		}
	}

	if len(s.exchanges) == 0 || (len(s.exchanges) < maxRivals && s.exchanges[0].competesWith(request)) {
		s.exchanges = append(s.exchanges, &exchange{calls: []call{{request, timedOut}}, over: over})
	}
}

// outlines draws a ring around each box that the latest events have changed.
func (f *Frame) outlines() {
	if len(f.subject.events) == 0 {
		return
	}

	f.part("outlines", "", "")
	defer f.End()
	for _, e := range f.subject.events {
		id := string(e.Node)
		if id == "" {
			id = e.Who
		}
		if !f.has(id) || e.Kind == trace.SDown {
			continue
		}

		tone := "warning"
		if e.Kind != trace.Fault && f.isClient(id) {
			tone = f.who(id).Class
		}
		const margin = 3.5
		b := f.boxes[id]
		f.rect("ring "+tone, b.grow(margin), corner+margin)
	}
}

// latestEvent returns the subject's latest event if it is about client c, or else nil.
func (f *Frame) latestEvent(c *trace.ClientState) *trace.Event {
	if events := f.subject.events; len(events) > 0 && events[0].Who == string(c.ID) {
		return events[0].Event
	}
	return nil
}
