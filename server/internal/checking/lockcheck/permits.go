package lockcheck

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/scenario"
	"lockstep/sim/trace"
)

// MaxPermits is the highest value of [Options.Permits].
const MaxPermits = scenario.MaxCapacity

// spareClients is how many clients a probe may have beyond the number of permits.
const spareClients = 4

// A semaphore probes a lock that admits several clients. Its permits may be members of a set,
// units of a counter or separate keys, so most probes ignore the data: they send newcomers,
// and count how many are admitted.
type semaphore struct {
	*checker
	grant     *command       // the command that gives A its permit in the single-client run
	takeover  trace.Duration // the time a client needs to take over an expired permit and enter
	minLease  trace.Duration // the minimum lifetime of a permit
	lag       trace.Duration // the time from the end of the work until the release
	slotted   bool           // each permit is a key with one owner, like a lock
	handsOver bool           // a release admits the next client
}

// clientID names the ith client of a probe.
func clientID(i int) string { return string(rune('A' + i)) }

// probePermits plays the probes of a semaphore. Each stage needs what the one before has measured.
func (c *checker) probePermits() []result {
	c.findPermitKeys()
	c.alignClients(c.permits + spareClients)
	c.gap = c.timing[clientA].acquire + 5*latency
	s := &semaphore{checker: c, grant: c.solo.grantBefore(clientA, c.section.enter), minLease: nextDay}
	if release := s.earlyRelease(); release != nil && (c.section.during(release.ran) || c.section.cutShort == trace.WhyExited) {
		return s.releasedEarly(release)
	}
	results := s.measureLease()
	c.runLong()
	c.renews = slices.ContainsFunc(slices.Concat(c.renewals...), renewsPermit)
	if results = append(results, s.judgeLease()...); stopper(results) != nil {
		return results
	}
	full := s.probeFull()
	if results = append(results, full...); !failed(full) && s.grant != nil {
		results = append(results, pass(HoldUntilDone))
		results = append(results, c.all(func() []result { return c.playProbes(s, true) }, s.probeHandover)...)
		if stopper(results) != nil {
			return results
		}
		results = append(results, c.playProbes(s, false)...)
	}
	if failed(full) && c.ttl == 0 { // a lease can be measured only on a full semaphore
		results = slices.DeleteFunc(results, func(r result) bool { return r.skipped != nil && r.skipped.Inapplicable })
	}
	for _, id := range Requirements {
		if _, judged := heaviest(results, id); !judged {
			results = append(results, confirm(id, false, "full"))
		}
	}
	return results
}

// findPermitKeys adds the keys that A changes before it enters. One client alone does not show
// that a counter or a set admits it.
func (c *checker) findPermitKeys() {
	known := len(c.keys)
	for _, cmd := range c.solo.commands {
		for _, key := range cmd.changed {
			if cmd.ran.precedes(c.section.enter) && !slices.Contains(c.keys, key) {
				c.keys = append(slices.Clip(c.keys), key)
			}
		}
	}
	if len(c.keys) == known {
		return
	}
	if h := c.playAlone(c.cluster, role{id: clientA}); h.section(clientA) != nil {
		c.solo = h
		c.measure()
	}
}

// arrivals returns n clients, starting with client i, that arrive one after another and work
// until the given end time.
func (c *checker) arrivals(i, n int, from, end trace.Time) (roles []role) {
	for k := range n {
		at := from.Add(trace.Duration(k) * c.gap)
		roles = append(roles, role{id: clientID(i + k), arrive: at, takes: max(end.Sub(at), shortWork)})
	}
	return roles
}

// together returns n clients, starting with client i, that arrive at the same instant.
func together(i, n int, at trace.Time, takes trace.Duration) (roles []role) {
	for k := range n {
		roles = append(roles, role{id: clientID(i + k), arrive: at, takes: takes})
	}
	return roles
}

// after returns the time by which n clients have all made an attempt, if the first arrives at
// the given time.
func (c *checker) after(from trace.Time, n int) trace.Time {
	return from.Add(trace.Duration(n)*c.gap + c.slowest)
}

// fillTime is how long arrivals need to take every permit. It is 0 for a lock.
func (c *checker) fillTime() trace.Duration { return c.after(0, c.permits).Sub(0) }

// rivals returns the clients needed to exceed the limit while A works: B for a lock, and one
// for each permit of a semaphore.
func (c *checker) rivals(b role) []role {
	if c.permits == 0 {
		return []role{b}
	}
	return c.arrivals(1, c.permits, b.arrive, c.after(b.arrive, c.permits).Add(shortWork))
}

// overfull returns the first section that exceeds the limit, whether or not a lease had ended, or nil.
func (c *checker) overfull(h *history) *section {
	return first(h.sections, func(x *section) bool { return x.overlaps != nil && x.holders > c.permits })
}

// excess returns the first section that exceeds the limit although no lease had ended, or nil.
// It does not count the stale client, if one is named.
func (s *semaphore) excess(h *history, stale string) *section {
	return first(h.sections, func(x *section) bool {
		holders := filter(h.sections, func(other *section) bool {
			valid := s.renews || x.enter.at.Sub(other.enter.at) < s.minLease
			return other.who != stale && (other == x || valid && other.during(x.enter) && !h.client(other.who).crashed.precedes(x.enter))
		})
		return len(holders) > s.permits
	})
}

// peak returns the most clients that worked at once after a given time.
func (h *history) peak(from trace.Time) (n int) {
	for _, x := range h.sections {
		if x.enter.at >= from {
			n = max(n, x.holders)
		}
	}
	return n
}

// admitted returns how many clients entered between two times, excluding the end time.
func (h *history) admitted(from, to trace.Time) int {
	return len(filter(h.sections, func(x *section) bool { return from <= x.enter.at && x.enter.at < to }))
}

// changes returns a client's commands that changed a value between two moments. The zero moment
// leaves that end open.
func (h *history) changes(who string, from, to moment) []*command {
	return filter(h.commands, func(c *command) bool {
		return c.who == who && len(c.changed) > 0 && c.ran.seq > from.seq && c.ran.precedes(to)
	})
}

// lastChange returns the last command from [history.changes], preferring one on the lock's
// keys, or nil.
func (h *history) lastChange(who string, from, to moment) *command {
	changes := h.changes(who, from, to)
	return cmp.Or(last(changes, func(c *command) bool { return c.onLock }), last(changes, func(*command) bool { return true }))
}

// popsToken matches the commands that take a permit from a list or set of free ones.
var popsToken = regexp.MustCompile(`^(B?[LR]|S)POP|^B?LMOVE`)

// grantBefore returns the command that is most likely to have given a client its permit, or nil.
func (h *history) grantBefore(who string, enter moment) *command {
	changes := h.changes(who, moment{}, enter)
	stores := last(changes, func(c *command) bool {
		e := c.effect(created, replaced, joined, updated)
		return e != nil && isCollection(e.value) && !shrinks(c) || popsToken.MatchString(c.name)
	})
	return cmp.Or(stores, last(changes, func(c *command) bool { return c.onLock && !c.did(deleted) }), h.lastChange(who, moment{}, enter))
}

// shrinks reports whether a command deletes a key, removes a member or counts down.
func shrinks(c *command) bool {
	return slices.ContainsFunc(c.effects, func(e effect) bool {
		step, inPlace := growth(c, e.before.value, e.value)
		return e.kind == deleted || inPlace && step < 0
	})
}

// sharedMember returns the first grant of a run and the member that it stored, if a later
// acquisition sent the same one. Otherwise the grant is nil.
func sharedMember(h *history) (grant, twin *command, member string) {
	grant = first(h.commands, func(c *command) bool { return c.did(created) && isCollection(c.effect(created).value) })
	if grant == nil || strings.HasPrefix(grant.name, "HINCRBY") {
		return nil, nil, ""
	}
	for _, arg := range grant.args {
		if !strings.HasPrefix(grant.effect(created).value, "["+strconv.Quote(arg)) {
			continue
		}
		twin = first(h.commands, func(c *command) bool {
			return c != grant && c.node == grant.node && c.pos == grant.pos && slices.Contains(c.args, arg) &&
				(c.who != grant.who || c.signature() == grant.signature() && callsOverlap(h, c.who))
		})
		if twin != nil {
			return grant, twin, arg
		}
	}
	return nil, nil, ""
}

// callsOverlap reports whether two calls of one client worked at once.
func callsOverlap(h *history, who string) bool {
	return slices.ContainsFunc(h.sections, func(x *section) bool { return x.who == who && h.section(who).during(x.enter) })
}

// blameToken reports an excess entry as the result of a shared token, or returns nil.
func (s *semaphore) blameToken(h *history, x *section) []result {
	grant, twin, member := sharedMember(h)
	if grant == nil || s.grant != nil && popsToken.MatchString(s.grant.name) { // a list of free permits does not record owners
		return nil
	}
	kind := "permits"
	if twin.who == grant.who {
		kind = "permits-calls"
	}
	r := fail(UniqueToken, kind, grant.pos, h.replay(x.enter), "who", twin.who, "holder", grant.who, "token", shown(member), "permits", s.permits)
	r.stops = true
	return []result{r}
}

// overAdmitted reports the entry of one client too many, at the command that admitted it.
func (s *semaphore) overAdmitted(h *history, x *section, kind string) []result {
	if results := s.blameToken(h, x); results != nil {
		return results
	}
	pos := x.pos
	if grant := h.grantBefore(x.who, x.enter); grant != nil {
		pos = grant.pos
	}
	if kind == "permits-exceeded" && s.lacksPermit(h, x) {
		kind, pos = "permits-unchanged", x.pos
	}
	return []result{fail(MutualExclusion, kind, pos, h.replay(x.enter), "who", x.who, "n", x.holders, "permits", s.permits, "work", x.pos)}
}

// lacksPermit reports whether a client entered without changing Redis, or after undoing its request.
func (s *semaphore) lacksPermit(h *history, x *section) bool {
	change := h.lastChange(x.who, moment{}, x.enter)
	usual := s.solo.lastChange(clientA, moment{}, s.section.enter)
	return change == nil || usual != nil && shrinks(change) && !shrinks(usual)
}

// judgeExcess blames an excess entry on a client that changed the semaphore without holding a
// permit, if one did, and otherwise on the acquisition.
func (s *semaphore) judgeExcess(h *history) []result {
	x := s.excess(h, "")
	if x == nil {
		return nil
	}
	if release := s.earlyRelease(); release != nil {
		return s.releasedEarly(release)
	}
	for _, cmd := range slices.Backward(h.commands) {
		own := h.section(cmd.who)
		if len(cmd.changed) == 0 || !cmd.onLock || cmd.who == x.who || !cmd.ran.precedes(x.enter) {
			continue
		}
		if own.finished() && own.leave.precedes(cmd.sent) || (own == nil || x.enter.precedes(own.enter)) && s.isRelease(cmd) {
			return s.foreignRelease(OwnerOnlyRelease, h, x, cmd)
		}
	}
	return s.overAdmitted(h, x, "permits-exceeded")
}

// isRelease reports whether a client that runs alone sends the same statement as this command
// after its work.
func (s *semaphore) isRelease(cmd *command) bool {
	return slices.ContainsFunc(s.solo.commands, func(other *command) bool {
		return other.signature() == cmd.signature() && s.section.leave.precedes(other.sent)
	})
}

// foreignRelease reports a command that freed another client's permit, so that x could enter.
func (s *semaphore) foreignRelease(id ID, h *history, x *section, cmd *command) []result {
	if results := s.blameToken(h, x); results != nil {
		return results
	}
	return []result{fail(id, "permits", cmd.pos, h.replay(cmd.ran), "who", cmd.who, "command", cmd.ref(), "rival", x.who, "permits", s.permits)}
}
