package inlinelock

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/server/javascript/awaitsites"
	"lockstep/sim/filter"
	"lockstep/sim/trace"
)

// floats reports whether a call under the lock may start work that nothing waits for. A stand-in counts
// as asynchronous if the function awaits another call of the same service.
func (s *section) floats(a *span) bool {
	if !a.Discarded || !s.covers(a.began) || responds.MatchString(a.Text) {
		return false
	}

	// An async function has begun an await by the time that it returns.
	isAsync := slices.ContainsFunc(s.spans, func(inner *span) bool {
		duringCall := a.began < inner.began && inner.began < a.evaluated && a.evaluated != never
		return !inner.Returned && duringCall && inner.value == standInValue
	})
	if a.Spawns || isAsync {
		return true
	}

	awaitedElsewhere := slices.ContainsFunc(s.spans, func(other *span) bool {
		return !other.Returned && other.service() == a.service() && !s.sends(other.began, s.end(other), s.locking)
	})
	mayBePromise := awaitedElsewhere && (a.value == standInValue || a.value == promiseValue)
	return mayBePromise && !s.sends(a.began, a.evaluated, s.locking)
}

// mayReturnPromise reports whether a call that the entry file makes under the lock, without await, is not
// known to be synchronous. It returned a promise, or it called a stand-in.
func (s *section) mayReturnPromise(a *span) bool {
	if !a.Plain || a.File != trace.ProgramFile || !s.covers(a.began) || responds.MatchString(a.Text) {
		return false
	}
	return a.value != "" && a.value != plainValue && !s.sends(a.began, a.evaluated, s.locking)
}

// service returns db for this.db.orders.save().
func (a *span) service() string {
	name, _, _ := strings.Cut(strings.TrimPrefix(a.Text, "this."), ".")
	return name
}

// prematureWork returns the work of a function that does not wait for the lock, as after a missing await,
// or nil. Such work runs before Redis has replied, and the function then goes on to release.
func (s *section) prematureWork() *span {
	early := filter.All(s.spans, func(a *span) bool {
		return a.began > s.started && a.began < s.acquire.ran && !a.Plain && a.File == trace.ProgramFile
	})
	waitsForReply := slices.ContainsFunc(early, func(a *span) bool {
		spansReply := a.began > s.acquire.sent && a.during(s.acquire.ran)
		return !a.InFinally && spansReply && !s.sends(a.began, a.settled, s.locking)
	})
	unlocks := s.sends(s.acquire.sent, never, func(c *command) bool { return c.touches(s.Name) && c.mayUnlock() })
	if waitsForReply || !s.conditional || !unlocks {
		return nil
	}

	return filter.Last(early, func(a *span) bool {
		if a.InFinally || a.InCatch || a.Returned || responds.MatchString(a.Text) {
			return false
		}
		reachesFinally := a.Protected && slices.ContainsFunc(early, func(end *span) bool {
			return end.InFinally && end.began > a.began && end.Function == a.Function
		})
		meantToBeLocked := a.began > s.acquire.sent || reachesFinally
		return meantToBeLocked && a.settled < s.acquire.ran && s.waitsForStandIn(a.began, a.settled)
	})
}

// synchronousEnd returns the await that releases the lock, if the function's work can only be the
// synchronous code before it, or else nil.
func (s *section) synchronousEnd() *span {
	if !s.released() || !s.conditional || s.waitsForStandIn(s.acquire.sent, s.release.sent) {
		return nil
	}
	return filter.First(s.spans, func(a *span) bool {
		return a.Pausable && (a.InFinally || !s.partOfLock(a)) && a.began > s.acquire.ran && a.during(s.release.sent)
	})
}

// earlyExit returns the condition at which the function left under its lock, or nil. It also returns nil if
// a call under the lock may only lack its await.
func (s *section) earlyExit() *Site {
	if slices.ContainsFunc(s.spans, s.mayReturnPromise) {
		return nil
	}
	for _, n := range s.notesOf(awaitsites.Diverted) {
		inAcquire := slices.ContainsFunc(s.spans, func(a *span) bool {
			return a.during(s.acquire.sent) && a.during(n.at) && !a.during(s.until())
		})
		if n.isDivertedExit() && s.covers(n.at) && !inAcquire {
			return &Site{Place: n.Condition.Place}
		}
	}
	return nil
}

// importedWork returns the last call of a service under a lock that one imported function acquires
// and releases. It returns nil if the entry file makes any call meanwhile.
func (s *section) importedWork() *span {
	if s.release == nil || s.acquire.File == trace.ProgramFile {
		return nil
	}

	own := filter.All(s.spans, func(a *span) bool { return a.File == trace.ProgramFile })
	callsUnderLock := slices.ContainsFunc(own, func(a *span) bool { return s.covers(a.began) })
	inOneCall := slices.ContainsFunc(own, func(a *span) bool { return a.during(s.acquire.sent) && a.during(s.release.sent) })
	if callsUnderLock || !inOneCall {
		return nil
	}
	return s.importedService()
}

// importedService returns the last call of a service that an imported file awaits under the lock, or nil.
func (s *section) importedService() *span {
	return filter.Last(s.spans, func(a *span) bool { return s.isImportedService(a) && !a.Returned })
}

// isImportedService reports whether an imported file awaits or returns a service's call under the lock.
func (s *section) isImportedService(a *span) bool {
	callsService := a.File != trace.ProgramFile && s.covers(a.began) && a.value == standInValue
	return callsService && !s.partOfLock(a) && !s.inRelease(a) && !responds.MatchString(a.Text)
}

// onlySleeps reports whether an await waits for a timer, and for neither a service nor Redis.
func (s *section) onlySleeps(a *span) bool {
	callsService := s.noted(awaitsites.Called, a.began, a.settled) || s.waitsForStandIn(a.began, a.settled)
	usesRedis := s.sends(a.began, a.settled, func(c *command) bool { return !s.locking(c) })
	return a.slept && a.failure == "" && !callsService && !usesRedis
}

// canThrow reports whether an error of something that an await waits for would reach it.
func (s *section) canThrow(a *span) bool {
	if s.onlySleeps(a) || a.Text == "Promise.allSettled()" {
		return false
	}

	inner := filter.All(s.spans, func(b *span) bool { return !b.Plain && a.encloses(b) })
	children := filter.All(inner, func(child *span) bool {
		return !slices.ContainsFunc(inner, func(parent *span) bool { return parent.encloses(child) })
	})
	waiting := filter.All(children, func(child *span) bool { return child.value != plainValue })
	if len(waiting) == 0 {
		return true
	}
	return slices.ContainsFunc(waiting, func(child *span) bool { return !child.Caught && s.canThrow(child) })
}

// choose makes one of the candidates the work. kind is their likeness.
func (s *section) choose(c *Choices, work *span, candidates []*span, kind likeness) {
	endsWithResponse := work.Returned && s.noted(awaitsites.Listened, s.started, work.began)
	c.Work = []string{work.label}
	c.FailsAt = ""
	c.Caught = !s.canThrow(work) || endsWithResponse
	c.Once = slices.ContainsFunc(s.spans, func(a *span) bool {
		return a != work && a.label == work.label && (s.covers(a.began) || s.keyAt(a.began) != s.Name)
	})
	c.Skipped = slices.DeleteFunc(c.Skipped, func(label string) bool { return label == work.label })
	if kind != external && kind != unawaited {
		return
	}

	// An await between acquiring and the try block is where an error does the most harm.
	exposed := filter.First(candidates, func(a *span) bool {
		return !a.Protected && a.Function == work.Function && s.canThrow(a)
	})
	if exposed != nil && work.Protected {
		c.FailsAt = exposed.label
	}

	c.Work = append(c.Work, s.unlockedTwins(work, candidates)...)
}

// unlockedTwins returns the labels of the work's twins that count as the work too. Code that repeats the
// whole of the work elsewhere does it without the lock, unless it is a refused client that reads the
// result, or computes what a cache lacks.
func (s *section) unlockedTwins(work *span, candidates []*span) []string {
	repeatsAll := !slices.ContainsFunc(candidates, func(a *span) bool { return len(a.Twins) == 0 })
	if !repeatsAll || s.fillsCache(s.hold) {
		return nil
	}

	var labels []string
	for _, twin := range work.Twins {
		readsResult := reads.MatchString(work.Text) && !twin.InCatch
		if s.awaits[twin.Label] == nil && !readsResult {
			labels = append(labels, twin.Label)
		}
	}
	return labels
}

// obstacles returns the awaits that failed or never ended without having used Redis, outermost
// first.
func (l *timeline) obstacles() []*span {
	return filter.All(l.spans, func(a *span) bool {
		stuck := a.evaluated == never || (!a.Plain && (a.failure != "" || a.settled == never))
		inCall := a.began > l.started && a.label != awaitsites.Method
		return stuck && !l.isBrokenRelease(a) && inCall && !l.sends(a.began, cmp.Or(l.end(a), never), anyCommand)
	})
}
