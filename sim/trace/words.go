package trace

// The string values of event fields. They appear in traces, hashes and links, and select
// phrases in each language, so changing one breaks compatibility.

// Purpose classifies a request and its reply. Readers of a trace should use it instead of
// the message's name or command.
type Purpose string

// The purposes. Other messages have an empty Purpose.
const (
	ToAcquire Purpose = "acquire" // acquire a lock
	ToExtend  Purpose = "extend"  // renew a lock
	ToRelease Purpose = "release" // release a lock, or clean up after a failed attempt

	ToLocate  Purpose = "locate"  // look up the primary in Sentinel
	ToConfirm Purpose = "confirm" // WAIT for replicas
	ToNumber  Purpose = "number"  // get a fencing token
	ToRead    Purpose = "read"    // read a resource
	ToWrite   Purpose = "write"   // write to a resource

	ToReplicate Purpose = "replicate" // stream a primary's changes to a replica
	ToCopy      Purpose = "copy"      // send a replica a full copy of the data
	ToFollow    Purpose = "follow"    // request a full copy from a primary
	ToVote      Purpose = "vote"      // request a sentinel's vote
	ToConfigure Purpose = "configure" // announce the primary to a node or a sentinel
)

// Values of NodeInfo.Role.
const (
	RoleMaster    = "" // an independent node, without replication
	RolePrimary   = "primary"
	RoleReplica   = "replica"
	RoleSentinel  = "sentinel"
	RoleConsensus = "consensus" // a member of the linearizable lock service
)

// Values of NodeInfo.Fsync: how often a node syncs its writes to disk.
const (
	FsyncNever       = ""
	FsyncEverySecond = "everysec"
	FsyncAlways      = "always"
)

// Values of ClientInfo.Fence: the source of fencing tokens.
const (
	FenceResource  = "resource"  // the protected resource
	FenceRedis     = "redis"     // a counter on a Redis node
	FenceAtomic    = "atomic"    // the same counter, incremented by the script that acquires the lock
	FenceConsensus = "consensus" // the linearizable lock service
)

// The kinds of lock: values of ClientInfo.Lock and ClientInfo.Claims.
const (
	LockSetNX       = "setnx"        // SETNX without a TTL
	LockSetNXExpire = "setnx-expire" // SETNX, then EXPIRE
	LockSetPX       = "setpx"        // SET NX PX, released by DEL
	LockToken       = "token"        // SET NX PX, released by compare and delete
	LockWatchdog    = "watchdog"     // the same, renewed while the process lives
	LockReentrant   = "reentrant"    // a hash with a hold count
	LockRedlock     = "redlock"
	LockFencing     = "fencing"   // fencing tokens without a lock
	LockConsensus   = "consensus" // a lease of a linearizable lock service
	LockGetSet      = "getset"    // SETNX of an expiry timestamp, taken over with GETSET
	LockRow         = "row-lock"  // SELECT FOR UPDATE in a transaction
	LockAdvisory    = "advisory"  // an advisory lock of a database session

	LockAdvisoryXact = "advisory-xact" // an advisory lock that ends with its transaction
)

// WatchdogActivity is the Event.Activity of the task that renews a client's lock.
const WatchdogActivity = "watchdog"

// Values of Event.Phase. The first five are Redlock's steps, in the order of the lessons.
const (
	PhaseReadClock      = "read-clock"
	PhaseAsk            = "ask" // send the acquire request
	PhaseReadClockAgain = "read-clock-again"
	PhaseCount          = "count"       // check the quorum and the validity time
	PhaseWork           = "work"        // step five, if the lock was acquired
	PhaseLetGo          = "let-go"      // step five otherwise: clean up
	PhaseWait           = "wait"        // back off before a retry
	PhaseLocate         = "locate"      // look up the primary in Sentinel
	PhaseExpire         = "expire"      // set the TTL after SETNX
	PhaseConfirm        = "confirm"     // WAIT for replicas
	PhaseNumber         = "number"      // request a fencing token
	PhaseRead           = "read"        // read the resource
	PhaseWrite          = "write"       // between the last lease check and sending the write
	PhaseRenew          = "renew"       // the watchdog renews the lock
	PhaseRest           = "rest"        // the watchdog sleeps between renewals
	PhaseEnterAgain     = "enter-again" // nested acquisition of a reentrant lock
	PhaseLeaveAgain     = "leave-again" // the matching nested release
	PhaseGiveBack       = "give-back"   // release the lock after the work
	PhaseDone           = "done"
	PhaseGaveUp         = "gave-up"   // the client stopped retrying
	PhaseUndecided      = "undecided" // hang on a tied vote until the deadline, if any
)

// The kinds of fault: values of What in Fault and Heal events.
const (
	WhatCrash     = "crash"     // a node, a client or a sentinel crashes
	WhatRestart   = "restart"   // it restarts
	WhatPause     = "pause"     // a client's whole process pauses
	WhatStall     = "stall"     // only the worker blocks; timers still fire
	WhatPartition = "partition" // links are cut
	WhatLose      = "lose"      // a link loses some of its messages
	WhatSlow      = "slow"      // a link's latency increases
	WhatDrop      = "drop"      // one message is lost
	WhatDelay     = "delay"     // one message is delayed
	WhatDuplicate = "duplicate" // one message is delivered twice
	WhatReject    = "reject"    // one command or query is answered with an error
	WhatClock     = "clock"     // a clock jumps, or changes its rate
	WhatFlush     = "flush"     // a node loses all its keys
	WhatEvict     = "evict"     // a node evicts one key under memory pressure
	WhatCommand   = "command"   // a node runs a command that a user typed
	WhatHeal      = "heal"      // link faults end
)

// Values of Data in Fault and Heal events: what happens to a crashed node's keys.
const (
	DataKeep   = "keep"
	DataLose   = "lose"
	DataPolicy = "policy" // as its fsync policy determines
)

// Values of Event.By.
const (
	ByScenario = "scenario"
	ByAction   = "action " // followed by the action's number, from 1
)

// Reasons for a Drop event.
const (
	WhyLost            = "lost"             // random loss
	WhyNodeDown        = "node down"        // the node was down when the message arrived
	WhyNodeRestarted   = "node restarted"   // the node restarted while the message was in flight
	WhyClientDown      = "client down"      // the client was down when the message arrived
	WhyClientRestarted = "client restarted" // the client restarted while the message was in flight
	WhyCut             = "cut"              // the link was cut when the message arrived
	WhyDropped         = "dropped"          // a drop fault discarded the message
)

// Reasons why a Fault had no effect. WhyNodeDown and WhyClientDown also occur.
const (
	WhyNoSuchNode    = "no such node"
	WhyNoSuchClient  = "no such client"
	WhyAlreadyDown   = "already down"
	WhyNotDown       = "not down"
	WhyNoSuchMsg     = "no such message" // no message of that name is in flight
	WhyNoSuchKey     = "no such key"
	WhyNoSuchLink    = "no such link"         // one of its ends does not exist
	WhyNeverCame     = "its event never came" // the fault's trigger never occurred
	WhyNothingToHeal = "nothing to heal"
	WhyNotRejectable = "not rejectable" // the message is not a command or query that can be refused
	WhyNoRedis       = "no redis node"  // the target is a sentinel or a consensus member
	WhyNotPrimary    = "no primary"     // a replica can only follow a primary
	WhyReplica       = "a replica takes no writes"
)

// Reasons for a Decide event.
const (
	WhyHeld       = "held"
	WhyNoMajority = "no majority"
	WhyTooLate    = "too late" // a quorum, but no validity time left
	WhyRefused    = "refused"  // the only node refused
	WhyNoAnswer   = "no answer"
	WhyNotCopied  = "not enough replicas" // WAIT reported too few replicas
	WhyNoNumber   = "no fencing number"
	WhyNodeFailed = "a node failed" // a node's error is returned despite a quorum
	WhyNoPrimary  = "no primary known"
)

// Reasons for PhaseGaveUp. The reason is empty if the client ran out of retries.
const (
	WhyDeadline = "deadline" // the acquisition deadline passed
	WhyRaised   = "raised"   // a node's error was returned to the caller
)

// WhySubscribed marks a wait phase that ends early when the release is published.
const WhySubscribed = "subscribed"

// Reasons for a Lost event.
const (
	WhyValidityEnded  = "its validity ended"
	WhyRenewalRefused = "a renewal was refused" // the key is missing or has another owner
)

// Reasons why a resource did not apply a Write or Read.
const (
	WhyStaleNumber = "stale number"       // it has seen a higher fencing token
	WhyAnothers    = "another's number"   // another client used the same fencing token
	WhyNoFence     = "no number"          // a required fencing token is missing
	WhyChanged     = "changed since read" // a compare-and-set failed
	WhyDoneAlready = "done already"       // a repeated idempotency key; the reply is still OK
	WhyNotUnique   = "not unique"         // a unique constraint was violated
	WhySoldOut     = "sold out"           // a conditional update changed no row
)

// GuardConditionalUpdate is the guard of a stock that checks and subtracts in one statement.
const GuardConditionalUpdate = "conditional-update"

// WhyFullCopy marks a Replicate event that is a full resynchronization.
const WhyFullCopy = "full copy"

// Reasons for the End event. If the run reached a limit, the text states that limit.
const (
	EndNothingLeft = "nothing is left to happen"
	EndAsked       = "stopped here, as asked"
	EndTime        = "10 virtual minutes" // only in traces from earlier releases
	EndTimeLimit   = "48 virtual hours"
	EndEvents      = "20,000 events"
	EndText        = "8 MiB of replies and keys"
	EndScriptSteps = "1,000,000 steps of scripts"
	EndWork        = "300,000 things to do" // scheduler steps, mostly untraced ones such as heartbeats
)

// Values of the End event's Verdict. The worst that applies is used; package invariants
// defines them.
const (
	VerdictOK      = "ok"
	VerdictStuck   = "stuck"   // a client waited too long while no holder was making progress
	VerdictGuarded = "guarded" // exclusion failed or a stale write was rejected, but the data is intact
	VerdictBroken  = "broken"  // exclusion and an invariant of the resource were violated

	VerdictIncomplete = "incomplete" // a limit cut the run off before it was decided
	VerdictError      = "error"      // a program failed, and the data is intact
)

// The invariants: values of a Violation's Rule. Package invariants implements them.
const (
	RuleMutualExclusion = "mutual-exclusion" // two clients in the critical section at once
	RuleTwoBelievers    = "two-believers"    // two clients believe at once that they hold the lock
	RuleStaleWrite      = "stale-write"      // a write was applied after its lock passed to another client
	RuleLostUpdate      = "lost-update"      // a write overwrote one that its writer had not read
	RuleOversold        = "oversold"         // more items were sold than were in stock
	RuleDoubleCharge    = "double-charge"    // a paid invoice was charged again
	RuleDoubleSale      = "double-sale"      // a conditional update subtracted twice for one request
	RuleDeadlock        = "deadlock"         // no client can ever acquire the lock
	RuleOrphanKey       = "orphan-key"       // a key remains although its owner does not believe it holds the lock
	RuleForeignRelease  = "foreign-release"  // a release deleted another client's key
	RuleFencingOrder    = "fencing-order"    // fencing tokens repeated or decreased
	RuleDoubleVote      = "double-vote"      // one node was counted twice
)

// Values of Ghost.Why.
const (
	GhostExpired = "expired"
	GhostLost    = "lost" // the node lost its data
	GhostDeleted = "deleted"
)

// Complete lists of the constants above that lists.go does not cover. Each value needs a phrase
// in every language. Callers must not modify them.
var (
	Purposes = []Purpose{
		ToAcquire, ToExtend, ToRelease, ToLocate, ToConfirm, ToNumber, ToRead, ToWrite, ToReplicate, ToCopy,
		ToFollow, ToVote, ToConfigure,
	}
	Roles = []string{
		RoleMaster, RolePrimary, RoleReplica, RoleSentinel, RoleConsensus,
	}
	FsyncPolicies = []string{
		FsyncNever, FsyncEverySecond, FsyncAlways,
	}
	FenceSources = []string{
		FenceResource, FenceRedis, FenceAtomic, FenceConsensus,
	}
	FaultKinds = []string{
		WhatCrash, WhatRestart, WhatPause, WhatStall, WhatPartition, WhatLose, WhatSlow, WhatDrop,
		WhatDelay, WhatDuplicate, WhatClock, WhatFlush, WhatEvict, WhatCommand, WhatHeal, WhatTerminate, WhatReject,
	}
	DataPolicies = []string{
		DataKeep, DataLose, DataPolicy,
	}
	Reasons = []string{
		WhyLost, WhyNodeDown, WhyNodeRestarted, WhyClientDown, WhyClientRestarted, WhyCut, WhyDropped,
		WhyNoSuchNode, WhyNoSuchClient, WhyAlreadyDown, WhyNotDown, WhyNoSuchMsg, WhyNoSuchKey,
		WhyNoSuchLink, WhyNeverCame, WhyNothingToHeal, WhyNoRedis, WhyNotPrimary, WhyReplica, WhyHeld,
		WhyNoMajority, WhyTooLate, WhyRefused, WhyNoAnswer, WhyNotCopied, WhyNoNumber, WhyNodeFailed,
		WhyNoPrimary, WhyDeadline, WhyRaised, WhySubscribed, WhyValidityEnded, WhyRenewalRefused,
		WhyStaleNumber, WhyAnothers, WhyNoFence, WhyChanged, WhyDoneAlready, WhyNotUnique, WhyFullCopy,
		WhyNotRejectable, WhySoldOut,
	}
	EndReasons = []string{
		EndNothingLeft, EndAsked, EndTime, EndTimeLimit, EndEvents, EndText, EndScriptSteps, EndWork,
	}
)
