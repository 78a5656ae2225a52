// Package requirements names what a check verifies about a lock, such as mutual exclusion. Lessons
// refer to these names without importing the checker.
package requirements

import (
	"slices"

	"lockstep/web/text/phrase"
)

// ID names a requirement.
type ID string

// The requirements. docs/requirements.md defines them.
const (
	MutualExclusion      ID = "mutual-exclusion"
	MajorityQuorum       ID = "majority-quorum"
	FailClosed           ID = "fail-closed"
	HoldUntilDone        ID = "hold-until-done"
	CrashRecovery        ID = "crash-recovery"
	OwnerOnlyRelease     ID = "owner-only-release"
	OwnerOnlyRenewal     ID = "owner-only-renewal"
	UniqueToken          ID = "unique-token"
	TimelyRenewal        ID = "timely-renewal"
	RenewalStops         ID = "renewal-stops"
	ReleaseAfterWork     ID = "release-after-work"
	ReleaseOnError       ID = "release-on-error"
	ValidityCheck        ID = "validity-check"
	FailedAttemptCleanup ID = "failed-attempt-cleanup"
	TTLCoversWork        ID = "ttl-covers-work"
	TTLBounded           ID = "ttl-bounded"
	FencingOrder         ID = "fencing-order"

	// NeverAcquires is a precondition of all the others, so a report has it only as a finding.
	NeverAcquires ID = "never-acquires"
	// ReadBeforeLock is about the code around the lock. No probe tests it, so it too is only ever a finding.
	ReadBeforeLock ID = "read-before-lock"
)

// All lists every requirement that has probes, in the order of a report.
var All = []ID{
	MutualExclusion,
	MajorityQuorum,
	FailClosed,
	HoldUntilDone,
	CrashRecovery,
	OwnerOnlyRelease,
	OwnerOnlyRenewal,
	UniqueToken,
	TimelyRenewal,
	RenewalStops,
	ReleaseAfterWork,
	ReleaseOnError,
	ValidityCheck,
	FailedAttemptCleanup,
	TTLCoversWork,
	TTLBounded,
	FencingOrder,
}

// Valid reports whether id is one of [All].
func (id ID) Valid() bool { return slices.Contains(All, id) }

// Title states the requirement in one short sentence.
func (id ID) Title(c phrase.Catalog) string { return c.Say("check." + string(id) + ".title") }
