package because

// Earlier names of the kinds of cause.
const (
	// Deprecated: Use [NoValidity].
	Spent = NoValidity
	// Deprecated: Use [ElapsedIgnored].
	Uncounted = ElapsedIgnored
	// Deprecated: Use [WorkOverran].
	Outlasted = WorkOverran
	// Deprecated: Use [ExpiredBeforeEntry].
	Late = ExpiredBeforeEntry
	// Deprecated: Use [ExpiredOnArrival].
	Stillborn = ExpiredOnArrival
	// Deprecated: Use [LossIgnored].
	Heedless = LossIgnored
	// Deprecated: Use [ConsoleDelete].
	Typed = ConsoleDelete
	// Deprecated: Use [ForeignDelete].
	Foreign = ForeignDelete
	// Deprecated: Use [Resynced].
	Copied = Resynced
	// Deprecated: Use [PrimaryChanged].
	Moved = PrimaryChanged
	// Deprecated: Use [QuorumTooSmall].
	Cheap = QuorumTooSmall
	// Deprecated: Use [DoubleVote].
	Twice = DoubleVote
	// Deprecated: Use [DifferentLocks].
	Apart = DifferentLocks
	// Deprecated: Use [WriterCrashed].
	Sent = WriterCrashed
	// Deprecated: Use [WriteDelayed].
	Delayed = WriteDelayed
	// Deprecated: Use [WriteDuplicated].
	Doubled = WriteDuplicated
	// Deprecated: Use [PausedInSection].
	Still = PausedInSection
	// Deprecated: Use [PausedWithKey].
	Frozen = PausedWithKey
	// Deprecated: Use [OrphanedByCrash].
	Dead = OrphanedByCrash
	// Deprecated: Use [Orphaned].
	Left = Orphaned
	// Deprecated: Use [NodeDown].
	Down = NodeDown
	// Deprecated: Use [Partitioned].
	Cut = Partitioned
	// Deprecated: Use [MessageLost].
	Missed = MessageLost
	// Deprecated: Use [TimedOut].
	Unheard = TimedOut
	// Deprecated: Use [SplitVote].
	Split = SplitVote
)

// LastFault was the kind of a fault that preceded a wait, with no known effect on it.
//
// Deprecated: [Causes] returns only causes that the trace shows.
const LastFault = "preceded"
