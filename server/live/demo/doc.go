// Package demo reproduces lock failures on running servers. Those are real Redis processes, or else
// the simulated servers of a sandbox; see [Config.Simulated]. Package live runs the clients, so a
// demo emits the same events as the simulator.
//
// A [Lab] is a set of servers and clients with a guide, whose steps a presenter performs from
// a web page, or [Lab.Play] does. [Config.RedlockLab] shows a stale write.
// [Config.FailoverLab] shows a lock lost in a Sentinel failover, and [Config.CrashLab] shows Redlock
// surviving the same crash. The failover lab also has the variants of package demolist.
// A lab keeps reading its servers, so its trace also has the changes that were made from outside.
// If those leave it no way to finish, it says why.
//
// [Config.Compare] compares a failover lab's trace with the simulator's. No process or file outlives
// [Lab.Close].
//
// # Terms
//
//   - A server is a Redis node or a sentinel. It is foreign if someone else started the process on its port.
//   - A machine runs a server, and can kill, pause and restart it. It is real or simulated.
//   - A control is a button of the presenter: a verb and its target, such as "kill n1".
//   - A step is a control with an explanation. A guide chooses the next step from the lab's situation.
//   - An impasse is the reason why a demo cannot go on.
//   - A reading is the state that a server reported in one poll. To reconcile it is to emit the events
//     that the trace lacks. [trace.Operator] is the author of changes from outside the lab.
package demo
