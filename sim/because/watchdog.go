package because

import (
	"slices"

	"lockstep/internal/analysis/diagnosis"
	"lockstep/internal/analysis/history"
	"lockstep/sim/trace"
)

func watchdogKinds() (kinds []string) {
	for _, r := range diagnosis.Renewals {
		kinds = append(kinds, string(r))
	}
	return kinds
}

// explainWatchdog adds what the watchdog did to the first cause in which a key expired during the work.
// A reason goes before that cause, and a remark after it.
func (s *search) explainWatchdog() {
	i := slices.IndexFunc(s.found, func(c Cause) bool {
		return (c.Kind == WorkOverran || c.Kind == Unrenewed || c.Kind == Paused || c.Kind == Stalled) && c.Gone != nil && c.Gone.Kind == trace.Expire
	})
	if i < 0 {
		return
	}
	expired, h := s.found[i], s.history()
	// Only later events show a renewal that is late, or that a program has a watchdog at all.
	overran := expired.Kind == WorkOverran || expired.Kind == Stalled
	if len(s.past) < len(s.all) && (s.isProgram(expired.Who) || (overran && s.client(expired.Who).Watchdog > 0)) {
		h = history.Read(s.all)
	}
	lease := first(h.Leases, func(l *history.Lease) bool {
		return l.End != nil && l.End.Event == expired.Gone && l.Owner == expired.Who
	})
	if lease == nil {
		return
	}
	renewal, shown := diagnosis.WhyExpired(h, lease)
	if block := s.blockBehindExpiry(lease); block != nil && (renewal == diagnosis.RenewalLate || renewal == diagnosis.WatchdogStopped) {
		renewal, shown = diagnosis.WatchdogBlocked, block
	}
	cause := Cause{Kind: string(renewal), Who: expired.Who, Key: lease.Key, Nodes: expired.Nodes, Event: shown}
	if shown == nil && renewal != diagnosis.NoWatchdog {
		cause.Gone = expired.Gone
	}
	absent := renewal == diagnosis.NoWatchdog && s.client(expired.Who).Watchdog == 0
	switch {
	case renewal == "", absent && (expired.Kind == Paused || expired.Kind == Stalled):
	case absent:
		s.found = slices.Insert(s.found, i+1, cause)
	case expired.Kind == Paused && renewal != diagnosis.RenewalShortened:
		s.found = slices.Insert(s.found, i+1, Cause{Kind: string(diagnosis.WatchdogPaused), Who: expired.Who})
	case renewal == diagnosis.RenewalRefused && diagnosis.Rejected(h.CommandOf(shown)): // the error reply is a cause already
	case renewal == diagnosis.RenewalRefused, renewal == diagnosis.RenewalShortened:
		s.found = slices.Insert(s.found, i, cause)
	default:
		outages, failure := s.outagesBehindSilence(lease), diagnosis.RenewalMissed
		var ranLate *trace.Event
		if renewal == diagnosis.WatchdogStopped {
			final := lease.TTLAt(lease.End.Event).Command
			if earlier := s.outagesBehindTimeout(h, final); earlier != nil {
				outages, failure, ranLate = earlier, diagnosis.WatchdogCutOff, final.Ran
			} else if outages == nil {
				outages, failure = s.outagesAtRenewal(lease, diagnosis.NextRenewalDue(h, lease)), diagnosis.WatchdogCutOff
			}
		}
		if outages != nil {
			cause.Kind, cause.Event, cause.Gone = string(failure), ranLate, expired.Gone
			for _, outage := range outages {
				s.addFault(outage)
			}
		}
		if cause.Kind != string(diagnosis.NoWatchdog) && (expired.Kind != Unrenewed || renewal == diagnosis.RenewalNotCopied) {
			s.found = slices.Insert(s.found, i, cause)
		}
	}
}

// blockBehindExpiry returns the event at which a program blocked its event loop until after its lease
// expired, if that took at least half of the time since its last renewal.
func (s *search) blockBehindExpiry(lease *history.Lease) *trace.Event {
	from, to := lease.TTLAt(lease.End.Event).T, lease.End.T
	return s.last(func(e *trace.Event) bool {
		return e.Kind == trace.Phase && e.Phase == trace.PhaseBlock && e.Who == lease.Owner && e.T.Add(e.Lasts) >= to && 2*to.Sub(e.T) >= to.Sub(from)
	})
}

// outagesBehindSilence returns the outages that cut a program off for at least half of the time since it
// last renewed a lease. Its library sends nothing while it is disconnected, so no lost message shows them.
func (s *search) outagesBehindSilence(lease *history.Lease) []Cause {
	if !s.isProgram(lease.Owner) {
		return nil
	}
	from, to := lease.TTLAt(lease.End.Event).T, lease.End.T
	state, total := s.timeline().Longest(from, to, s.cutOff(lease.Owner))
	if state == nil || 2*total < to.Sub(from) {
		return nil
	}
	return outagesOf(state, lease.Owner, state.Voters(s.redisNodes(lease.Owner)))
}

// outagesAtRenewal returns the outages that cut a program off when the renewal that it never sent was due.
// Its library can fail a command without sending it, and that error ends a watchdog which does not retry.
func (s *search) outagesAtRenewal(lease *history.Lease, due trace.Time) []Cause {
	if !s.isProgram(lease.Owner) || due >= lease.End.T {
		return nil
	}
	state, _ := s.timeline().Longest(due, due+1, s.cutOff(lease.Owner))
	if state == nil {
		return nil
	}
	return outagesOf(state, lease.Owner, state.Voters(s.redisNodes(lease.Owner)))
}

// outagesBehindTimeout returns the outages that held up a renewal until its library had failed it. An
// offline queue still delivers such a command. The trace does not show when it was queued, so the
// outages must fill at least half of the time from their start to its reply.
func (s *search) outagesBehindTimeout(h *history.History, renewal *history.Command) []Cause {
	if renewal == nil || renewal.Replied == nil || !renewal.Replied.Discarded {
		return nil
	}
	who, to := renewal.Who, renewal.Replied.T
	answered := last(h.Commands, func(c *history.Command) bool {
		return c.Who == who && len(c.Effects) > 0 && c.Replied != nil && !c.Replied.Discarded && c.Ran.Seq < renewal.Ran.Seq
	})
	if answered == nil {
		return nil
	}
	state, total := s.timeline().Longest(answered.Ran.T, to, s.cutOff(who))
	if state == nil || 2*total < to.Sub(state.Since.T) {
		return nil
	}
	return outagesOf(state, who, state.Voters(s.redisNodes(who)))
}

// failedBeforePause reports whether a built-in watchdog's renewals had begun to time out before its
// process paused, and could not have succeeded afterwards. The pause then changed nothing.
func (s *search) failedBeforePause(l expiryPeriod, pause, expiry *trace.Event) bool {
	who := string(l.holder.ID)
	return l.holder.Watchdog > 0 && s.cutOff(who)(s.timeline().At(pause)) && s.cutOff(who)(s.timeline().At(expiry)) &&
		s.last(func(e *trace.Event) bool {
			return e.Kind == trace.Timeout && e.Who == who && e.Purpose == trace.ToExtend && l.since <= e.T && e.T <= pause.T
		}) != nil
}
