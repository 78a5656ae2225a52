package processcheck

import (
	"slices"
	"strings"

	"lockstep/server/checker/lockcheck"
	"lockstep/server/checker/requirements"
	"lockstep/sim/analysis/history"
	"lockstep/sim/filter"
	"lockstep/sim/redis"
	"lockstep/sim/trace"
)

// An inference stands in for the work of a command that requests none. The work starts with the
// grant, and lasts for as long as a probe keeps back the command that would release the lock. For a
// test that sends SET NX and later DEL, the work is the time between the two.
type inference struct {
	grant   *request
	release *request
	earlier int  // commands like the release that come first, as for a re-entrant lock
	getsTTL bool // the acquisition is complete only when the key has a TTL

	cycle    []*request     // the commands on the lock, up to the release
	cleansUp bool           // the command also deletes the key without holding it, as a test's fixture does
	deletes  int            // its plain DELs of the key, whether or not it held it
	others   int            // acquisitions that are not probed
	failure  lockcheck.Text // how the test or the request failed when it ran freely, if it did
}

// unseenIDs are the requirements that work without the lock would violate. Redis does not see such work.
var unseenIDs = []requirements.ID{
	requirements.MutualExclusion,
	requirements.FailClosed,
	requirements.HoldUntilDone,
	requirements.ReleaseOnError,
}

// releasedLocks returns the leases that a process began with a conditional write and ended itself.
func (s *session) releasedLocks(p *process) []*history.Lease {
	return filter.All(s.facts.Leases, func(l *history.Lease) bool {
		deletedByCommand := l.End != nil && l.End.Command != nil && l.End.Deleted()
		if l.Owner != p.name || !deletedByCommand || isFlush(l.End.Command.Name) {
			return false
		}
		return slices.ContainsFunc(s.facts.Holds, func(h *history.Hold) bool {
			return h.Start.Key == l.Key && l.Covers(h.Start)
		})
	})
}

// chooseLock returns the acquisition to probe, or nil. It must be the process's first of its key, and
// the process must use that key on only one node.
func (s *session) chooseLock(p *process) *history.Lease {
	locks := s.releasedLocks(p)
	// If a test releases in another way, a plain DEL is probably a fixture that cleans up after it.
	if s.service == nil && slices.ContainsFunc(p.steps, (*request).releasesCarefully) {
		locks = filter.All(locks, func(l *history.Lease) bool { return !isDelete(l.End.Command.Name) })
	}

	for _, l := range locks {
		rulesOut := func(other *history.Lease) bool {
			sameLock := other.Key == l.Key && other.Owner == p.name
			return sameLock && (other.Node != l.Node || other.Start.Seq < l.Start.Seq)
		}
		if !slices.ContainsFunc(s.facts.Leases, rulesOut) {
			return l
		}
	}
	return nil
}

// infer learns where the work lies from a process that has run freely, and reports whether it could.
func (s *session) infer(p *process) bool {
	lock := s.chooseLock(p)
	if lock == nil {
		return false
	}

	index := func(f *history.Effect) int {
		return slices.IndexFunc(p.steps, func(r *request) bool { return r.fact == f.Command })
	}
	from, to := index(lock.Start), index(lock.End)
	if from < 0 || to <= from {
		return false
	}
	if s.service == nil && isDelete(p.steps[to].name) && slices.ContainsFunc(p.steps[from:to], (*request).listsKeys) {
		return false // a fixture has found the key and deleted it
	}

	s.keys = []string{lock.Key}
	s.inferred = &inference{
		grant:   p.steps[from],
		release: p.steps[to],
		getsTTL: hasTTL(lock),
		cycle:   filter.All(p.steps[:to+1], s.onLock),
		others:  len(s.releasedLocks(p)) - 1,
	}
	if p.status != nil || p.answer >= "400" {
		s.inferred.failure = p.ending(0)
	}
	s.inferred.earlier = len(filter.All(p.steps[from+1:to], s.resemblesRelease))
	s.inferred.deletes = len(filter.All(p.sent, s.deletesLock))
	s.inferred.cleansUp = slices.ContainsFunc(p.steps, func(r *request) bool {
		deletesNothing := s.deletesLock(r) && s.effect(r, changes) == nil
		return r.listsKeys() || deletesNothing
	})
	return true
}

// releasesCarefully reports whether a request tries to delete a key, but not with a plain DEL.
func (r *request) releasesCarefully() bool {
	if r.fact == nil || isDelete(r.name) || isFlush(r.name) {
		return false
	}
	return r.fact.Sent.Purpose == trace.ToRelease || r.hasEffect((*history.Effect).Deleted)
}

func (r *request) listsKeys() bool { return r.name == "KEYS" || r.name == "SCAN" }

func isDelete(name string) bool { return name == "DEL" || name == "UNLINK" }

func (s *session) deletesLock(r *request) bool { return isDelete(r.name) && s.namesLock(r) }

// resembles reports whether two requests may come from one statement.
func (r *request) resembles(other *request) bool {
	return r.signature == other.signature && len(r.args) == len(other.args)
}

func (s *session) resemblesRelease(r *request) bool {
	return r.resembles(s.inferred.release) && s.namesLock(r) == s.namesLock(s.inferred.release)
}

// isNestedCall reports whether a request during inferred work acquires or releases once more, as a
// re-entrant lock or a test's second client does. It is no renewal, even if it resets the TTL.
func (s *session) isNestedCall(r *request) bool {
	return s.inferred != nil && r.phase == working && (r.resembles(s.inferred.grant) || s.resemblesRelease(r))
}

// inferEntry starts the work of a process if a request has completed its acquisition.
func (s *session) inferEntry(r *request) {
	p := r.process
	if s.inferred == nil || s.unprobed || p.hasEntered() || p.muted {
		return
	}
	f := s.effect(r, func(f *history.Effect) bool { return f.Lease != nil && f.Lease.Owner == p.name })
	if f == nil || (s.inferred.getsTTL && !hasTTL(f.Lease)) {
		return
	}

	// A client that overwrites a holder's key may learn from the reply that it has lost, as with GETSET.
	start := f.Lease.Start
	if start.Created() || start.Reply == s.inferred.grant.reply() || !s.anyWorking() {
		s.enter(p)
	}
}

func (s *session) anyWorking() bool { return slices.ContainsFunc(s.processes, (*process).isWorking) }

// endsInferredWork reports whether a request would release the lock of a working process.
func (s *session) endsInferredWork(r *request) bool {
	if s.inferred == nil || s.unprobed || !r.process.isWorking() || !s.resemblesRelease(r) {
		return false
	}
	earlier := filter.All(r.process.steps, func(r *request) bool { return r.phase == working && s.resemblesRelease(r) })
	return len(earlier) >= s.inferred.earlier
}

// mayBeTest reports whether the command may do more to the key than its lock does. A test also
// cleans up and stages failures, for which the lock is not to blame.
func (s *session) mayBeTest() bool { return s.inferred != nil && s.service == nil }

// intrudes reports whether a test that has not acquired the lock uses a key which another client has.
func (s *session) intrudes(r *request) bool {
	return s.mayBeTest() && !r.process.hasEntered() && s.namesLock(r) && s.heldByRival(r.process)
}

func (s *session) heldByRival(p *process) bool {
	return slices.ContainsFunc(s.leases(), func(l *history.Lease) bool { return l.Owner != p.name })
}

// isFixture reports whether a test's cleanup would delete another client's key. It must not run.
func (s *session) isFixture(r *request) bool {
	flushes := isFlush(r.name) && s.mayBeTest() && s.heldByRival(r.process)
	deletes := isDelete(r.name) && s.intrudes(r) && s.inferred.cleansUp
	return (flushes || deletes) && r.conn.pending == 0 && !r.conn.inMulti
}

// mayBeTeardown reports whether what was taken for the release may be the cleanup of a test that never
// releases its lock. A cleanup runs no script.
func (s *session) mayBeTeardown() bool { return s.mayBeTest() && !s.inferred.release.isScript() }

// tearsDown reports whether a refused client has deleted the holder's key as it would have deleted its
// own. A test's cleanup does that, and so does a broken release, and Redis cannot tell them apart.
func (s *session) tearsDown(rival *process) bool {
	if !s.mayBeTeardown() {
		return false
	}
	averted := rival.skippedDeletes + len(filter.All(rival.stopped, s.deletesLock))
	sentAll := !rival.hasEntered() && averted > 0 && averted >= s.inferred.deletes
	deletion := s.firstStep(rival, func(f *history.Effect) bool { return f.Deleted() && !f.Own })
	releasedRivalsKey := deletion != nil && deletion.phase == acquiring && s.resemblesRelease(deletion)
	return sentAll || releasedRivalsKey
}

// leavesLock reports whether a test has moved on from the acquisition that is probed: it has sent its
// release, or it was refused and now writes to the holder's key in a new way.
func (s *session) leavesLock(r *request) bool {
	if !s.mayBeTest() || s.refuses != nil {
		return false
	}
	if !s.targetsLock(r) && !isFlush(r.name) {
		return false
	}

	p := r.process
	if isFlush(r.name) && s.heldByRival(p) {
		return true // within a pipeline, it cannot be skipped
	}
	if p.left {
		return slices.ContainsFunc(p.steps, func(sent *request) bool {
			return sent.phase == releasing && s.resemblesRelease(sent)
		})
	}
	refused := s.intrudes(r) && s.anyWorking()
	return refused && !slices.ContainsFunc(s.inferred.cycle, r.resembles) && r.mayWrite()
}

func (r *request) mayWrite() bool {
	return r.isScript() || slices.ContainsFunc(redis.Commands(), func(c redis.CommandInfo) bool {
		return c.Writes && strings.EqualFold(c.Name, r.name)
	})
}

// judgeInferred completes the judgments of a lone process whose work was inferred.
func (s *session) judgeInferred(a *process, trial lockcheck.Trial, judgments []lockcheck.Judgment) []lockcheck.Judgment {
	if !s.released {
		s.again = s.try < maxTries
		if !s.again {
			s.cancel(s.explainFailure(a))
		}
		return nil
	}

	s.note(say("note.inferred", "key", abbreviate(s.keys[0]), "grant", s.inferred.grant.name, "release", s.inferred.release.name))
	if s.inferred.others > 0 {
		s.note(say("note.others", "n", s.inferred.others+1))
	}
	if !s.inferred.failure.IsZero() {
		s.note(say("note.failed", "ending", s.inferred.failure))
	}

	unseen := skipAll(say("skip.unseen", "line", workLine(s.options.Command)), unseenIDs...)
	ttls := filter.All(s.examiner.Renewals(trial), func(j lockcheck.Judgment) bool { return j.ID() != requirements.TimelyRenewal })
	return slices.Concat(judgments, ttls, s.examiner.Release(trial), unseen)
}

// startInferredRenewal probes the renewals that the command sends by itself. Holding its release
// brings no more, because a watchdog is stopped first.
func (c *check) startInferredRenewal() {
	if c.renewing == nil {
		c.publish(c.withoutRenewal(say("skip.brief-work"))...)
		return
	}
	c.plays(lockcheck.ProbeExpiredKey)
	c.renews = true
	c.startStaleRenewal(c.renewing)
	c.publish(skipAll(say("skip.fixed-work"), requirements.TimelyRenewal, requirements.RenewalStops)...)
}
