package lock

import (
	"strings"

	"lockstep/sim/trace"
)

// Database configures a lock that lives in a database session.
type Database struct {
	Node trace.NodeID

	// IdleTimeout is how long the database lets a session stay silent before ending it.
	// Zero means forever, which is PostgreSQL's default.
	IdleTimeout trace.Duration

	// Pooled connects through a transaction pooler, such as PgBouncer.
	Pooled bool
}

func newSessionLock(c baseLock) *sessionLock {
	c.TTL, c.Watchdog = 0, 0
	c.CleanUpLate = true // closing a connection does not wait for a deadline
	return &sessionLock{c}
}

// endsWithTransaction reports whether a commit releases the lock.
func (o *Options) endsWithTransaction() bool {
	return o.Kind == trace.LockRow || o.Kind == trace.LockAdvisoryXact
}

// committedUnderLock returns the job as such a lock runs it. The commit both applies the
// write and releases the lock, so neither can come before the other.
func (j Job) committedUnderLock() Job {
	j.Takes = max(j.Takes, j.WriteAt)
	j.WriteAt = j.Takes
	return j
}

func (s *sessionLock) lockStatement(session string) Question {
	sql := "SELECT pg_try_advisory_lock(" + s.Key + ")"
	switch s.Kind {
	case trace.LockRow:
		sql = "SELECT " + string(s.resource) + " FOR UPDATE NOWAIT"
	case trace.LockAdvisoryXact:
		sql = "SELECT pg_try_advisory_xact_lock(" + s.Key + ")"
	}
	return s.statement(trace.ToAcquire, "set", session, sql)
}

func (s *sessionLock) unlockStatement(session string) Question {
	sql := "SELECT pg_advisory_unlock(" + s.Key + ")"
	if s.endsWithTransaction() {
		sql = "COMMIT"
	}
	return s.statement(trace.ToRelease, "del", session, sql)
}

func (s *sessionLock) statement(purpose trace.Purpose, step, session, sql string) Question {
	return s.addressTo(Question{Purpose: purpose, Step: step, Cmd: strings.Fields(sql), Session: session, Grants: isOK}, s.Database.Node)
}
