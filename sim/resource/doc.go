// Package resource models the shared resources that locks protect, such as an invoice that
// must be charged once, a stock that must not be oversold, or a file that must not lose
// lines. Each resource has at most one guard of its own.
//
// A [Resource] is a pure state machine, independent of locks, networks and clocks. Like a
// server, it takes text commands:
//
//	READ [FENCE n]                                    <version> <value>
//	WRITE op value BASE version KEY key [FENCE n]     OK <version>, or REFUSED <reason>
//	NUMBER                                            (integer) <the next fencing token>
//
// READ replies with, for example, 0 unpaid, 3 5, or 2 "A\nB\n" for a file. BASE is the
// version that the client read, KEY is an idempotency key shared by all copies of one
// write, and FENCE is the lock's fencing token. An invalid command gets "(error) ERR" and a
// description of the correct usage.
//
// # Writes
//
// A write overwrites the current value. Two clients that read the same version therefore
// race, which is the problem that a lock must prevent. The version counts applied writes,
// so it is also the number of charges, sales or appended lines.
//
// # Guards
//
//	none               applies every write
//	fencing            refuses a token below the highest seen, and a write without a token
//	compare-and-set    refuses a write unless the version is still BASE
//	idempotency-key    repeats the original reply for a known KEY, and applies nothing
//	unique-constraint  refuses a second charge of an invoice, sale of a unit or copy of a line
//	conditional-update subtracts 1 from a stock's current quantity, and refuses a sale at 0
//
// Fencing follows Kleppmann ("How to do distributed locking", 2016), including its limit:
// the resource refuses a stale token only after it has seen a higher one, in a write or in
// a read with FENCE, or has issued one. NUMBER stands for UPDATE … SET fence = fence + 1, so
// its token is the highest at once. An equal token is accepted only from the same client.
// Compare-and-set with a unique token is the alternative that antirez proposed in his reply
// (news/101).
//
// For the unique constraint, a unit of stock is identified by the count that was read: a
// client that reads 5 sells unit 5. A line is identified by its KEY, so the constraint
// prevents duplicate lines but not lost ones.
//
// The conditional update is UPDATE stock SET quantity = quantity - 1 WHERE quantity > 0. It
// ignores the value and the BASE of a write, so overlapping sales lose nothing.
//
// A write that the network duplicates is applied twice without a guard. The same is true
// with fencing, since both copies carry the same client's token, and with a
// conditional update while stock remains. The other three guards catch the duplicate.
//
// # Providers
//
// A ledger, a stock and a file are in a store that the application owns, so they can
// have any guard that fits their kind. A [Provider] is an external payment API: it ignores
// fencing tokens and honors only idempotency keys, which it forgets after [Config.KeyRetention].
//
// # Detecting violations
//
// A [Result] holds the fields of one read or write event, and a checker needs only those
// events. A write was applied if it is OK and has no Why. The violations are:
//
//   - double charge: an applied charge whose Version is above 1;
//   - oversold: an applied sale whose Version is above the value read at version 0;
//   - double sale: under a conditional update, a second applied copy of one request;
//   - lost update: an applied write where another client's applied write has a version
//     between its Base and its Version;
//   - stale write: an applied write whose Fence is below that of an earlier read or
//     write, even a refused one.
package resource
