package keyevents

import (
	"slices"
	"strings"

	"lockstep/sim/trace"
)

// A race is the attempts that clients begin on one lock at about the same time. Their requests fly
// together, so their beats share a lead: "A and B ask for the lock."
type race struct {
	opens   int // index of its first request
	key     string
	clients []string
}

// maxRaceStart is the time after a race's first request within which another attempt joins it.
const maxRaceStart = 20 * trace.Millisecond

// races reports whether another client has begun an attempt together with this one.
func (a *attempt) races() bool { return a.race != nil && len(a.race.clients) > 1 }

// joinRace adds the attempt that begins with a request to the latest race, or else to a new one.
func (s *story) joinRace(request *trace.Event) *race {
	c := s.clientState(request.From)
	if c == nil || s.shop != nil {
		return nil
	}

	if !s.canJoinRace(c, request.T) {
		s.race = &race{opens: s.index, key: c.Key}
	}
	s.race.clients = append(s.race.clients, request.From)
	return s.race
}

func (s *story) canJoinRace(c *trace.ClientState, at trace.Time) bool {
	if s.race == nil || s.race.key != c.Key || slices.Contains(s.race.clients, string(c.ID)) {
		return false
	}
	first := s.client(s.race.clients[0])
	return first.open && !first.stepwise && at.Sub(s.events[s.race.opens].T) <= maxRaceStart
}

// raceLead returns the lead of a client whose attempt is part of a race.
func (s *story) raceLead(who string) lead {
	r := s.client(who).race
	text := say("asks"+plural, "clients", strings.Join(r.clients, listSeparator))
	return lead{s.about(who, text), r.opens}
}

// beginsWithRival reports whether another client reads its clock in the instant in which one does at e.
func (s *story) beginsWithRival(e *trace.Event) bool {
	for _, next := range s.events[s.index+1:] {
		if next.T != e.T {
			break
		}
		if next.Phase == trace.PhaseReadClock && next.Who != e.Who {
			return true
		}
	}
	return false
}
