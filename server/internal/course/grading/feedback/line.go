package feedback

import (
	"lockstep/server/internal/checking/lockcheck"
	"lockstep/sim/because"
)

// A grade marks a line only if that line is the mistake. A wrong quorum, or a missing validity check,
// drift allowance, cleanup or release, is a decision that follows a correct command, and a trace has
// only the lines of commands.

// mistakeHasLine reports whether a grade marks a line for a kind of [because.Mistake].
func mistakeHasLine(kind string) bool {
	switch kind {
	case because.MistakeMinority, because.MistakeUnusedQuorum, because.MistakeExpiredBefore, because.MistakeNodeRate,
		because.MistakeNoCleanup, because.MistakeUnreleased:
		return false
	}
	return true
}

// findingHasLine reports whether a grade marks the line of a finding.
func findingHasLine(f *lockcheck.Finding) bool {
	switch f.ID {
	case lockcheck.MajorityQuorum, lockcheck.ValidityCheck, lockcheck.FailedAttemptCleanup:
		return false
	}
	return !f.SaysNeverReleased()
}
