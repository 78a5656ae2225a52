package because

import (
	"slices"

	"lockstep/internal/analysis/availability"
	"lockstep/internal/analysis/history"
	"lockstep/sim/trace"
)

// addSpoiledAttempts names the faults that cost a waiting client an attempt.
func (s *search) addSpoiledAttempts(wait *Wait) {
	from := slices.IndexFunc(s.past, func(e *trace.Event) bool { return e.T >= wait.From })
	if from < 0 {
		return
	}
	events := s.past[from:]
	decides := func(e *trace.Event) bool { return e.Kind == trace.Decide && e.Who == wait.Who && e.Activity == "" }
	// While the faults stay the same, one attempt is like another, so only the first few are read.
	const maxAttempts = 3
	final, attempts, state := last(events, decides), 0, s.timeline()[0]
	if final == nil {
		return
	}
	var sample []*trace.Event
	start := 0
	for i, e := range events {
		if !decides(e) {
			continue
		}
		if now := s.timeline().At(e); now != state {
			state, attempts = now, 0
		}
		if attempts++; attempts <= maxAttempts || e == final {
			sample = append(sample, events[start:i+1]...)
		}
		start = i + 1
	}
	events = sample
	pending := s.disruptions(events, involves(wait.Who))
	var timedOut []trace.MsgName
	for _, e := range events {
		switch {
		case len(pending) == 0:
			return
		case e.Kind == trace.Timeout && e.Who == wait.Who:
			name, _ := trace.ParseMsg(e.Msg)
			timedOut = append(timedOut, name)
		case decides(e):
			n := slices.IndexFunc(pending, func(d disruption) bool { return d.sent.Seq > e.Seq })
			if n < 0 {
				n = len(pending)
			}
			if !e.OK {
				s.addSpoilers(e, pending[:n], timedOut, e == final)
			}
			pending, timedOut = pending[n:], nil
		}
	}
}

// addSpoilers names the faults on the messages of a failed attempt, if it could have succeeded with them.
// A node that had another client's key would have refused anyway. That excuses the fault, except in the
// final attempt, where the fault is what would go on blocking the client.
func (s *search) addSpoilers(decision *trace.Event, disruptions []disruption, timedOut []trace.MsgName, final bool) {
	who, needed := decision.Who, trace.ToAcquire
	if decision.Why == trace.WhyNoPrimary {
		needed = trace.ToLocate
	}
	var spoilers []Cause
	votes := slices.Clone(decision.Acks)
	for _, d := range disruptions {
		request := d.name
		request.Reply = false
		taken := func(l *history.Lease) bool {
			return l.Node == d.name.Node && l.Key == s.client(who).Key && l.Owner != who && l.Covers(d.sent)
		}
		missed := d.sent.Purpose == needed && (slices.Contains(timedOut, request) || decision.Why == trace.WhyTooLate)
		if missed && (final || !slices.ContainsFunc(s.history().Leases, taken)) {
			spoilers, votes = append(spoilers, d.cause()), append(votes, d.name.Node)
		}
	}
	if len(spoilers) == 0 || countDistinct(votes) < decision.Need {
		return
	}
	state := s.timeline().At(decision)
	if s.cutOff(who)(state) { // whatever else happened, these outages were enough
		state = s.onset(who, state)
		spoilers = outagesOf(state, who, state.Voters(s.redisNodes(who)))
	}
	for _, c := range spoilers {
		s.addFault(c)
	}
	// A fault between the client and a replica matters only because of the failover.
	if p := state.Election; p != nil && p.Kind == trace.Promote && len(spoilers) > 0 && len(spoilers[0].Event.Links) > 0 &&
		!joins(spoilers[0].Event.Links, who, p.From) && !slices.ContainsFunc(s.found, func(c Cause) bool { return c.Event == p }) {
		s.addPromotion(PrimaryChanged, s.client(who), p)
	}
}

// onset goes back from a state that cuts a client off, over the faults that found it cut off already.
func (s *search) onset(who string, state *availability.State) *availability.State {
	states, cutOff := s.timeline(), s.cutOff(who)
	i := slices.Index(states, state)
	for ; i > 0 && cutOff(states[i-1]); i-- {
		if e := states[i].Since; e.Kind != trace.Fault && s.client(e.Who) == nil { // a repair or a failover
			break
		}
	}
	return states[i]
}

// addHaltedHolders names the pauses and stalls in the critical section that took up a tenth of a wait.
func (s *search) addHaltedHolders(w *Why) {
	var covered trace.Time // overlapping halts count once
	for _, state := range s.timeline() {
		f := state.Since
		if !isHalt(f) || isCrash(f) || f.Who == w.Wait.Who || f.T > w.Wait.To || s.client(f.Who) == nil {
			continue
		}
		from, to := max(f.T, w.Wait.From, covered), min(f.T.Add(f.Lasts), w.Wait.To)
		inside := func(stay Stay) bool {
			return stay.Who == f.Who && stay.From <= from && (stay.To == 0 || stay.To > from)
		}
		if to > from && 10*to.Sub(from) >= w.Wait.Duration() && slices.ContainsFunc(w.Stays, inside) {
			s.addFault(Cause{Kind: PausedInSection, Who: f.Who, Event: f})
			covered = to
		}
	}
}
