package lock

import (
	"strconv"

	"lockstep/sim/trace"
)

// locker is a configured lock algorithm.
type locker interface {
	options() *Options

	// attempt tries once to acquire the lock and reports its decision to env. last is true if
	// no retries remain. A failed attempt releases any keys that it may have set, as far as
	// Options.CleanUp allows.
	attempt(env Env, last bool) (held *lease, result attemptResult)

	// extend tries once to renew the lock and reports its decision to env.
	extend(env Env, held *lease) renewal

	// release deletes the lock, even if the client believes that it is already lost.
	release(env Env, held *lease)
}

// attemptResult is the outcome of one attempt to acquire a lock.
type attemptResult uint8

const (
	attemptAcquired attemptResult = iota // the client holds the lock
	attemptRetry                         // not acquired; try again if retries remain
	attemptFailed                        // an error goes to the caller, with no retry
	attemptPending                       // the attempt never completes
)

// abort ends an acquisition whose attempt raised an error or never settles.
func abort(env Env, o *Options, result attemptResult) *lease {
	switch {
	case result == attemptFailed:
		return giveUp(env, trace.WhyRaised)
	case o.Deadline == 0:
		env.Phase(Undecided)
		return nil
	}
	env.Sleep(Undecided, capToDeadline(env, o.Deadline))
	return giveUp(env, trace.WhyDeadline)
}

// Do runs one client: it acquires the lock, does the job and releases the lock.
func Do(env Env, o Options, job Job) {
	if o.endsWithTransaction() && job.Kind != "provider" {
		job = job.committedUnderLock()
	}
	if job.WriteAt > job.Takes {
		Transact(env, o, job)
		return
	}
	runClient(env, preferTextbook(newLocker(o, job)), job)
}

// newLocker returns the lock that o describes. The caller must have validated o: an unknown
// kind panics.
func newLocker(o Options, job Job) locker {
	if o.Kind == trace.LockSetNX || o.Kind == trace.LockFencing || o.Kind == trace.LockCounter {
		o.TTL = 0 // these kinds have no TTL
	}
	c := baseLock{Options: &o, resource: trace.NodeID(job.Resource)}
	switch o.Kind {
	case trace.LockSetNX, trace.LockSetNXExpire, trace.LockSetPX, trace.LockToken, trace.LockWatchdog:
		return &single{baseLock: c, key: stringKeys(&o)}
	case trace.LockReentrant:
		return &reentrant{single{baseLock: c, key: hashKey{&o}}}
	case trace.LockRedlock:
		return &redlock{baseLock: c, key: stringKeys(&o)}
	case trace.LockGetSet:
		return &timestampLock{single{baseLock: c, key: stringKey{&o}}}
	case trace.LockCounter, trace.LockSemaphore, trace.LockReadWrite, trace.LockNested:
		return newSharedLocker(c, job)
	case trace.LockConsensus:
		return &consensus{c}
	case trace.LockRow, trace.LockAdvisory, trace.LockAdvisoryXact:
		return newSessionLock(c)
	case trace.LockFencing:
		return &fencing{single{baseLock: c}}
	}
	panic("lock: there is no kind of lock " + strconv.Quote(o.Kind))
}

// baseLock holds the options and state that every algorithm needs.
type baseLock struct {
	*Options
	resource trace.NodeID // the protected resource, which may issue fencing tokens

	startTime trace.Local // when elapsed time is measured from; valid if started
	started   bool

	currentToken string // empty until the first attempt

	fixedToken, tokenPrefix string // for a counter semaphore and for a reader, respectively
}

func (c *baseLock) options() *Options { return c.Options }

// now reads the clock that o.Clock selects.
func (o *Options) now(env Env) trace.Local {
	if o.Clock == WallClock {
		return env.Wall()
	}
	return env.Now()
}

// attemptStart returns the time from which this attempt's elapsed time is measured.
func (c *baseLock) attemptStart(env Env) trace.Local {
	now := c.now(env)
	if c.T1 == PerAttempt || !c.started {
		c.startTime, c.started = now, true
	}
	return c.startTime
}

// token returns the value that identifies this client as the key's owner.
func (c *baseLock) token(env Env) string {
	if c.fixedToken != "" {
		return c.fixedToken
	}
	if c.currentToken == "" || c.Tokens == TokenPerAttempt {
		c.currentToken = c.tokenPrefix + env.Token()
	}
	return c.currentToken
}

// resultAfterFailure classifies a failed attempt that depended on a single reply.
func (o *Options) resultAfterFailure(reply Reply) attemptResult {
	if o.FailOnError && failed(reply) {
		return attemptFailed
	}
	return attemptRetry
}

// shouldCleanUp reports whether a failed attempt may send a release.
func (o *Options) shouldCleanUp(env Env, last bool) bool {
	if o.CleanUp == CleanNone || o.CleanUp == CleanLast && !last {
		return false
	}
	return o.CleanUpLate || !deadlinePassed(env)
}

// firstNode returns the first configured node, or "".
func (o *Options) firstNode() trace.NodeID {
	if len(o.Nodes) == 0 {
		return ""
	}
	return o.Nodes[0]
}

// addressTo returns q with the given nodes and the configured order and timeout.
func (o *Options) addressTo(q Question, nodes ...trace.NodeID) Question {
	q.Nodes, q.Order, q.Timeout = nodes, o.Order, o.NodeTimeout
	return q
}

// key builds the Redis commands for one way of storing a lock.
type key interface {
	set(env Env, token string) Question
	extend(env Env, token string) Question
	release(token string) Question
}

// stringKey stores the lock as a string whose value is the owner's token.
type stringKey struct{ *Options }

var _ key = stringKey{}
