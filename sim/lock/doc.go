// Package lock implements the lock algorithms as sequential Go. Lessons and the
// playground display these files and highlight the running line.
//
// [Do] runs one client: it acquires the lock, does a [Job] and releases the lock.
// [Options] selects the algorithm and its variations:
//
//	single.go      one node: SETNX, SET NX PX, tokens and the watchdog
//	getset.go      SETNX and GETSET, with the expiry time as the value
//	reentrant.go   a hash with a hold count
//	redlock.go     a quorum of independent nodes
//	shared.go      semaphores, read-write locks and nested locks
//	consensus.go   a lease from a linearizable lock service
//	session.go     row locks and advisory locks in a database
//	fencing.go     fencing tokens without a lock
//
// single.go and redlock.go are the textbook versions. Other options, such as
// sentinels, library quirks and fencing on a single node, run single_options.go
// and redlock_options.go instead; textbook.go chooses.
//
// The algorithms share client.go (retries and the client's lifecycle), deadline.go
// (the acquisition deadline), work.go (the critical section), extend.go and
// watchdog.go (renewal), release.go, fence.go (fencing tokens), locate.go (Sentinel
// lookups) and confirm.go (WAIT).
//
// # Writing an algorithm
//
// An algorithm does all timing and I/O through [Env], so it runs unchanged in the
// simulator and against real servers. Its process can be paused or killed in any Env
// call, including between reading the clock and sending a write. A killed process
// unwinds with a panic that is private to the Env, so an algorithm must not recover
// or defer an Env call. The tasks of a process switch only inside Env calls, so their
// shared state needs no mutex.
//
// Events record the file and line of each Env call, which trace hashes omit. Lessons
// select files by name through [Source], so renaming a file breaks them.
package lock
