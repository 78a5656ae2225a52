package trace

import "strings"

// RoleDatabase is the SQL database that stores the resources and grants session locks.
const RoleDatabase = "database"

// WhySessionEnded is the Event.Why of a Read or Write whose database session no longer exists.
const WhySessionEnded = "session ended"

// Commands of the Exec events that a database emits without a request.
const (
	SessionClosed = "DISCONNECT" // the client's connection closed, which released its lock
	SessionStatus = "STATUS"     // the lock has a new idle deadline, or a new holder in the same session
)

// PooledSuffix follows the token in the value of a lock that a pooler's session holds.
const PooledSuffix = " pooled"

// Pooled reports whether the value of a database lock belongs to a pooler's session.
func Pooled(value string) bool { return strings.HasSuffix(value, PooledSuffix) }

// IsSessionLock reports whether locks of that kind live in a database session.
func IsSessionLock(kind string) bool {
	return kind == LockRow || kind == LockAdvisory || kind == LockAdvisoryXact
}

// LocksOutsideRedis reports whether the consensus service or the database holds the client's lock.
func (c *ClientInfo) LocksOutsideRedis() bool {
	return c.Lock == LockConsensus || IsSessionLock(c.Lock)
}
