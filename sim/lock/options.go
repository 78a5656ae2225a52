package lock

import "lockstep/sim/trace"

// Options configures a lock. Each option models the behavior of a real library.
type Options struct {
	Kind    string // a trace.Lock* constant, such as trace.LockSetNX
	Profile string // the library that these options imitate, if any
	Claims  string // the kind whose guarantees the run is checked against; the default is Kind
	Key     string
	TTL     trace.Duration

	ExtraKeys []string // locked atomically with Key; for kinds that use SET NX PX

	SortKeys bool // a nested lock acquires its keys in the order of their names
	Permits  int  // how many holders a semaphore admits

	Nodes       []trace.NodeID // used as listed, so that a duplicate entry can be simulated
	NodeTimeout trace.Duration // per request; should be far below the TTL
	Order       Order

	Quorum int // OKs that Redlock needs; 0 means a majority of Nodes

	Retries     int // attempts after the first, or NoLimit
	RetryDelay  trace.Duration
	RetryJitter trace.Duration // the maximum random time added to each RetryDelay
	Tokens      Tokens

	// RetryOnRelease makes a reentrant lock publish its release, and wait for that
	// message instead of polling. RetryDelay then applies only after errors.
	RetryOnRelease bool

	// NoReentry keeps the holder of a reentrant lock from acquiring it again around its write.
	// That second acquisition would also tell it that the lock is lost.
	NoReentry bool

	// FailOnError returns a node's error or timeout to the caller, with no cleanup and no
	// retry. In Redlock, one failed node aborts an attempt that would otherwise succeed; an
	// attempt without a quorum fails in the usual way.
	FailOnError bool

	// PendOnSplit waits for a quorum of either OKs or failures. With neither, the attempt
	// hangs until Deadline, or forever.
	PendOnSplit bool

	// Deadline limits the total time to acquire the lock, including retries; 0 means no limit.
	// CleanUpLate lets a failed attempt release its keys after the deadline.
	Deadline    trace.Duration
	CleanUpLate bool

	DriftPPM     int64          // clock drift margin, in millionths of the TTL
	DriftConst   trace.Duration // added to that margin: 2 ms in the Redis documentation, 0 in redsync
	ElapsedCheck bool           // subtract the time spent acquiring from the validity
	Spent        Spent          // what to do if that leaves no validity
	T1           T1
	Clock        Clock
	Expiry       Expiry

	CleanUp        CleanUp
	ReleaseBy      ReleaseBy
	StopAtValidity bool // stop the work when the lock's validity ends

	PerTick   bool           // Key names one tick of a scheduled job, and stays until it expires
	MinHold   trace.Duration // the key stays at least this long after it was acquired
	OnSIGTERM Shutdown

	Watchdog      trace.Duration // the renewal interval; 0 disables renewal
	MaxExtensions int            // the maximum number of renewals, or NoLimit
	ExtendBy      ExtendBy
	RenewLate     bool // accept a renewal after the validity ended, although another client may have held the lock

	Wait           Copies
	AcceptOwnToken bool // a key that already holds our token can be set again, and counts as a vote

	Fence       Fence
	FenceOnRead bool // send the fencing token with reads too, so that the resource records it early

	Database Database // for a row lock or an advisory lock

	Sentinels []trace.NodeID // queried for the primary; empty for independent nodes
	Members   []trace.NodeID // the lock service, for consensus leases and fencing tokens
}

// NoLimit removes the limit on Retries or MaxExtensions.
const NoLimit = -1

// Copies configures WAIT: an acquisition fails unless enough replicas acknowledge the
// key.
type Copies struct {
	Replicas int // 0 disables WAIT
	Timeout  trace.Duration

	// Connected selects Redisson's behaviour: wait for every connected replica, on
	// renewals too, but settle for Replicas of them. With none connected, skip WAIT.
	Connected bool
}

// Order selects how a request is sent to several nodes.
type Order uint8

const (
	Parallel   Order = iota // all at once
	Sequential              // each after the previous reply or timeout
)

// T1 selects when an attempt's elapsed time starts.
type T1 uint8

const (
	PerAttempt   T1 = iota // at the start of that attempt
	FirstAttempt           // at the first attempt, so a retry can acquire a lock that already seems expired
)

// Tokens selects how often a client generates a token. The Redis documentation requires a
// new one per attempt: otherwise a delayed release can delete the key of a later attempt.
type Tokens uint8

const (
	TokenPerAttempt Tokens = iota // attempts cannot affect each other's keys
	TokenPerLock                  // a later attempt can delete keys that an earlier one left
)

// Spent selects what happens when acquiring a lock used up all of its validity time.
type Spent uint8

const (
	RefuseSpent Spent = iota // release it, as the Redis documentation requires
	AcceptZero               // accept a validity of exactly 0: the bug of < instead of <=
	AcceptSpent              // accept it without checking
)

// Clock selects the clock that measures elapsed time and validity.
type Clock uint8

const (
	Monotonic Clock = iota
	WallClock       // can jump while the lock is held
)

// Expiry selects how a key's expiry is sent to Redis.
type Expiry uint8

const (
	Relative Expiry = iota // PX: a TTL that starts when the node runs the command
	Absolute               // PXAT: a time computed from the client's wall clock
)

// CleanUp selects the nodes on which a failed attempt releases its key.
type CleanUp uint8

const (
	CleanAll  CleanUp = iota // all nodes: a reply may have been lost after the key was set
	CleanOK                  // only nodes that replied OK
	CleanNone                // no nodes
	CleanLast                // all nodes, but only after the final attempt
)

// ExtendBy selects the command that renews a lock.
type ExtendBy uint8

const (
	ExtendCompare  ExtendBy = iota // PEXPIRE if the key holds our token
	ExtendSet                      // SET if the key holds our token
	ExtendRecreate                 // also SET a missing key, silently reacquiring a lost lock
)

// Fence selects the source of fencing tokens.
type Fence string

const (
	NoFence       Fence = ""
	FromResource  Fence = trace.FenceResource
	FromRedis     Fence = trace.FenceRedis // a counter on the first node
	FromConsensus Fence = trace.FenceConsensus
	FromScript    Fence = trace.FenceAtomic // the acquire script increments the counter; single node only
)

// Defaults returns the default options for a kind of lock, using the values in the Redis
// documentation on distributed locks where it gives any.
func Defaults(kind string) Options {
	const ms = trace.Millisecond
	o := Options{
		Kind: kind, TTL: 10 * trace.Second, NodeTimeout: 50 * ms,
		Retries: 3, RetryDelay: 200 * ms, RetryJitter: 100 * ms,
		MaxExtensions: NoLimit, CleanUpLate: true,
	}
	switch kind {
	case trace.LockSetNX:
		o.TTL, o.ReleaseBy = 0, ByDel
	case trace.LockSetNXExpire, trace.LockSetPX:
		o.ReleaseBy = ByDel
	case trace.LockGetSet:
		o.ReleaseBy, o.Clock = ByDel, WallClock
	case trace.LockWatchdog:
		o.Watchdog = o.TTL / 3
	case trace.LockReentrant:
		// Reentry recognizes the owner by its token, so the token must not change.
		o.Watchdog, o.Tokens = o.TTL/3, TokenPerLock
	case trace.LockRedlock:
		o.DriftPPM, o.DriftConst = 10_000, 2*ms
		o.ElapsedCheck, o.StopAtValidity = true, true
	case trace.LockRow, trace.LockAdvisory, trace.LockAdvisoryXact:
		o.TTL = 0
	case trace.LockFencing:
		o.TTL, o.Fence, o.FenceOnRead = 0, FromConsensus, true
	case trace.LockConsensus:
		// etcd and ZooKeeper clients renew a session in the background and report
		// when it ends.
		o.Watchdog, o.ElapsedCheck, o.StopAtValidity = o.TTL/3, true, true
	}
	return o
}
