package lockcheck

import (
	"cmp"
	"slices"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// A holdUp is a fault that suspends A between two times that the probe chooses.
type holdUp struct {
	from    trace.Time
	state   string // the intended state, for [confirm]
	actions func(end trace.Time) []run.Action
}

func (s *semaphore) paused() holdUp {
	return holdUp{s.working(), "paused", func(end trace.Time) []run.Action { return []run.Action{pause(clientA, s.working(), end)} }}
}

func delayed(step []*command) holdUp {
	return holdUp{step[0].sent.at, "late", func(end trace.Time) []run.Action { return delay(step, end) }}
}

// probeOwnership lets A's permit expire and rivals take every permit, at each step after A enters.
func (s *semaphore) probeOwnership() []result {
	if !s.waitable(1) {
		reason := text("skip.no-lease")
		return []result{skip(OwnerOnlyRelease, reason), skip(OwnerOnlyRenewal, reason)}
	}
	var next moment
	if again := s.solo.nextSection(s.section); again != nil {
		next = s.solo.grantBefore(clientA, again.enter).sentOrZero()
	}
	probes := []task{
		func() []result { return s.probeStaleRelease(s.paused()) },
		func() []result {
			steps := s.solo.steps(s.solo.lockCommands(clientA, s.section.leave, next))
			return s.eachStep(OwnerOnlyRelease, steps, func(step []*command) []result { return s.probeStaleRelease(delayed(step)) })
		},
	}
	if len(s.renewals) == 0 {
		return append(s.all(probes...), passTrivially(OwnerOnlyRenewal))
	}
	return s.all(append(probes,
		func() []result { return s.probeStaleRenewal(s.paused()) },
		func() []result {
			return s.eachStep(OwnerOnlyRenewal, s.renewals, func(step []*command) []result { return s.probeStaleRenewal(delayed(step)) })
		},
	)...)
}

// probeStaleRelease lets A release after its permit has expired. That must not admit a newcomer.
func (s *semaphore) probeStaleRelease(hold holdUp) []result {
	arrive := hold.from.Add(s.lease + margin)
	resume := s.after(arrive, s.permits).Add(s.takeover)
	late := resume.Add(shortWork + s.lag + margin)
	end := s.after(late, 1).Add(margin)
	roles := slices.Concat([]role{s.holder(0)}, s.arrivals(1, s.permits, arrive, end), s.arrivals(s.permits+1, 1, late, end))
	h := s.play(plan{roles: roles, actions: hold.actions(resume), until: end.Add(-latency)})
	results := s.judgeSlots(h)
	if x, release := s.excess(h, clientA), staleChange(h, resume); x != nil && release != nil && !failed(results) {
		results = s.foreignRelease(OwnerOnlyRelease, h, x, release)
	}
	if hold.state == "paused" {
		results = append(results, s.limit("pause", h)...)
	}
	reached := h.admitted(arrive, resume) == s.permits && h.arrival(clientID(s.permits+1)) != nil
	return append(results, confirm(OwnerOnlyRelease, reached, hold.state))
}

// staleChange returns A's last change if it came after a given time, or nil.
func staleChange(h *history, after trace.Time) *command {
	if c := h.lastChange(clientA, moment{}, moment{}); c != nil && c.ran.at >= after.Add(-latency) {
		return c
	}
	return nil
}

// probeStaleRenewal lets A renew after its permit has expired, and then crashes it. When one
// rival finishes, exactly one of two newcomers must enter: none does if A has a permit again.
func (s *semaphore) probeStaleRenewal(hold holdUp) []result {
	arrive := hold.from.Add(s.lease + margin)
	resume := s.after(arrive, s.permits).Add(s.takeover)
	cut := resume.Add(margin)
	freed := cut.Add(s.slowest + s.takeover + s.lag + 2*margin)
	end := s.after(freed, 2).Add(margin)
	roles := slices.Concat([]role{s.holder(max(s.longWork(), end.Sub(s.origin)))}, s.arrivals(1, s.permits, arrive, end), s.arrivals(s.permits+1, 2, freed, end))
	roles[1].takes = cut.Add(margin).Sub(arrive)
	h := s.play(plan{roles: roles, actions: append(hold.actions(resume), crash(clientA, cut)), until: end.Add(-latency)})
	if results := s.judgeSlots(h); failed(results) {
		return results
	}
	reached := h.admitted(arrive, resume) == s.permits && h.arrival(clientID(s.permits+2)) != nil
	renewal := cmp.Or(staleChange(h, resume), last(h.lockCommands(clientA, moment{}, moment{}), func(c *command) bool {
		return c.ran.at >= resume.Add(-latency) && renewsPermit(c)
	}))
	switch x := s.excess(h, clientA); {
	case !reached || renewal == nil:
	case !s.handsOver:
		return []result{causedBy(OwnerOnlyRenewal, ReleaseAfterWork)}
	case x != nil && shrinks(renewal):
		return s.foreignRelease(OwnerOnlyRenewal, h, x, renewal)
	case h.admitted(freed, end) == 0:
		return []result{fail(OwnerOnlyRenewal, "permits-revived", renewal.pos, h.replay(renewal.ran), "command", renewal.ref(), "permits", s.permits)}
	}
	return []result{confirm(OwnerOnlyRenewal, reached, hold.state)}
}
