// Package faultanswer answers a fault with its outcome and one reason, such as "An item is sold twice.
// A’s lock expired during its pause, so B acquired the lock too, and both wrote."
//
// Damage takes five steps: (1) a client works under the lock, (2) it loses the lock, (3) a rival
// acquires it, (4) both write, and (5) the resource accepts both writes. The first case that applies
// is the answer:
//
//   - [Damaged]: damage follows the fault. The reason is how the lock was lost.
//   - [Stopped]: no client can acquire the lock again.
//   - [Protected] or [Lucky]: the reason is the step that fails, for the work that gets through the most
//     steps. A deadline check, an interrupted watchdog and a timely copy without WAIT are luck. So is a
//     run in which nobody does the job, whose answer says so instead (job.go).
//
// The rule covers one or two clients that share a built-in, exclusive lock on Redis. It leaves
// other systems to the verdict, as it does any run whose trace shows no reason. Only the server
// links this package.
//
// # Terms
//
//   - A hold is one acquisition of the lock, and what became of it; see package lockloss. Its rival
//     is the other client.
//   - A change is a fault or a repair. An action is a change that the user added to the scenario.
//   - The voters are the nodes that grant the lock: the current primary, if there is replication.
//   - An obstacle, such as a crash or a partition, keeps a client from acquiring the lock.
//   - A live session is a trace of real servers, rather than of a simulation.
//
// # Structure
//
// An answer is made in three steps. A run (run.go, holds.go) holds the facts of a trace, and never changes.
// The rule (rule.go) chooses among findings (finding.go), whose reasons are texts in no language yet (text.go).
// Then answer.go adds a headline, a note and a hint, and translates the result.
package faultanswer
