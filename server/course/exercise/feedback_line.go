package exercise

import (
	"slices"

	"lockstep/server/checker/lockcheck"
	"lockstep/sim/causality"
	"lockstep/sim/filter"
	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
)

// A grade marks a line only if that line is the mistake. A trace has only the lines of calls, and many
// mistakes are elsewhere: in a constant, a condition, or a step that is missing. A kind of failure
// therefore marks nothing until it is listed here. List it only if most of its marks are right in the
// wrong answers that this package's tests record.
//
// A kind is that of a [causality.Mistake], a [causality.Finding] or a Failure event, the name of a
// [lockcheck.Finding], or one of these.
const (
	kindStillCached   = "still-cached"
	kindRepeatedWrite = "repeat.write"
	kindUnlockedRetry = "token.unlocked"
)

// wrongCalls are the kinds whose mistake is how or when a line makes its call.
var wrongCalls = []string{
	trace.FailException, causality.MistakeRedisError, "fail-closed.error",
	causality.MistakeUnawaited, causality.FindUnawaited, "mutual-exclusion.unawaited",
	causality.MistakeExpiredBefore, kindRepeatedWrite, kindUnlockedRetry,
	causality.MistakeTokenMissing, causality.MistakeTokenLocal, causality.MistakeTokenLate, "token.before-lock",
	causality.StaleJoined, causality.WaitConflict, causality.TwiceNoID, causality.TwiceOtherID,
}

// ignoredRefusals are the kinds whose mistake is how a line treats its command's reply. A lock on several
// nodes judges the replies on another line.
var ignoredRefusals = []string{causality.MistakeNotGranted, "mutual-exclusion.refused"}

// wrongCommands are the kinds whose mistake lies in a command itself. If a script sends it, the
// line that runs the script is correct.
var wrongCommands = []string{
	// Locks
	causality.MistakeOverwritten, causality.MistakeOverwriteRace, "mutual-exclusion.overwritten",
	causality.MistakeDeleted, "mutual-exclusion.deleted",
	causality.MistakeCrashedNoTTL, "crash-recovery.no-ttl", "crash-recovery.window", "stated-ttl.none",
	causality.MistakeCrashedTTL, "stated-ttl.wrong",
	causality.MistakeReleaseBlind, causality.MistakeReleaseNotHeld, "owner-only-release.blind", "owner-only-release.never-held",
	causality.MistakeReleaseRace, "owner-only-release.race",
	causality.MistakeReleasedEarly, "release-after-work.ineffective",
	causality.MistakeForeignRenewal, "owner-only-renewal.blind", "owner-only-renewal.race",
	"attempt-renews", "owner-only-renewal.never-held", "crash-recovery.kept-alive",
	causality.MistakeTokenCounter, "fencing-order.late", "fencing-order.same",

	// Caches and limiters
	causality.FindNoTTL, causality.StaleRenewed, causality.LoadExpired, causality.LoadDeleted, kindStillCached,
	causality.StaleAfterDelete, causality.StaleAfterDeletes, causality.StaleOverwrote, causality.StaleIfAbsent, causality.StaleChecked,
	causality.StaleDeletedFirst, causality.StaleOtherKey, causality.StaleLeaseLast, causality.StaleUnwatched,
	causality.LoadLockExpired, causality.WaitLongTTL, causality.LimitRace,

	// Queues
	causality.LostNoSubscriber, causality.LostSkipped, causality.LostTrimmed, causality.LostAckedFirst,
	causality.LostMarked, causality.LostConsumer, causality.LostBlocked,
}

// isMistake reports whether the line at which a run shows a kind of failure is the one to change.
func isMistake(kind string, line int, events []*trace.Event) bool {
	if dropsArguments(line, events) {
		return true
	}
	if kind == causality.MistakeUnused {
		return retriesAfterGrant(line, events)
	}
	if len(events) > 0 && slices.Contains(ignoredRefusals, kind) {
		return !slices.ContainsFunc(events[0].Clients, func(c trace.ClientInfo) bool { return c.UsesQuorum() })
	}
	if len(events) == 0 || !slices.Contains(wrongCommands, kind) {
		return slices.Contains(wrongCalls, kind)
	}
	review := causality.NewReview(events)
	return !slices.ContainsFunc(events, func(e *trace.Event) bool {
		return e.Kind == trace.Send && resp.RunsScript(e.Cmd) && review.Line(e) == line
	})
}

// dropsArguments reports whether the Redis client dropped a part of the call on a line, as node-redis
// does with args for arguments. That line is wrong, whichever kind of failure it leads to.
func dropsArguments(line int, events []*trace.Event) bool {
	return slices.ContainsFunc(events, func(e *trace.Event) bool {
		note, ok := e.Note()
		return ok && note.Dropped() && e.File == trace.ProgramFile && e.Line == line
	})
}

// retriesAfterGrant reports whether a client's next command after it got the lock came from the same line. It
// then misread the reply, as with !== true. Otherwise, it may only have left out the work.
func retriesAfterGrant(line int, events []*trace.Event) bool {
	review := causality.NewReview(events)
	return slices.ContainsFunc(events, func(hold *trace.Event) bool {
		if hold.Kind != trace.Hold {
			return false
		}
		next := filter.First(events[hold.Seq:], func(e *trace.Event) bool { return e.Kind == trace.Send && e.From == hold.Who })
		return next != nil && review.Line(next) == line
	})
}

// setsWrongTTL reports whether a line is the one that the exercise's check of the TTL marks.
func setsWrongTTL(result Result, line int, events []*trace.Event) bool {
	ttl := result.WrongTTL
	return ttl != nil && ttl.Line == line && isMistake(ttl.Name(), line, events)
}

// lockKind returns the kind of a lock check's finding. It has no name if the program fails on its own.
func lockKind(f *lockcheck.Finding, events []*trace.Event) string {
	if failure := causality.FirstFailure(events); f.Name() == "" && failure != nil && failure.Line == f.Line {
		return failure.What
	}
	return f.Name()
}

// trafficKind returns the kind of a diagnosis's last finding, which is the most specific. It returns
// "" if that finding is not about the blamed line.
func trafficKind(d *causality.Diagnosis) string {
	if len(d.Findings) == 0 {
		if d.Violation.Why == trace.AnswerThrew {
			return trace.FailException
		}
		return ""
	}
	last := d.Findings[len(d.Findings)-1]
	for _, e := range []*trace.Event{last.Event, last.Other} {
		if e != nil && d.Source(e) == d.Blamed() {
			return last.Kind
		}
	}
	return ""
}
