// Package world is a discrete-event simulator of clients, Redis nodes, sentinels,
// databases and the network between them. It runs in virtual time and produces a trace.
//
// A [Config] describes a world; package scenario compiles one from a scenario file. An
// [Engine] runs one world at a time and reuses its sandboxed Redis nodes, which are
// expensive to create. A [Stepper] runs the servers alone, for external clients.
//
// Runs are deterministic. All work passes through one queue ordered by virtual time, and
// nothing reads the real clock or ranges over a map. Clients are coroutines, resumed one
// at a time until they have to wait. Every random value comes from a random.Chooser,
// under a descriptive key such as "latency A/1/set>n2".
//
// Items due at the same time run in this order: the scenario's faults, the run's actions,
// then everything else in the order scheduled. A fault with a trigger applies right after
// the matching event, before the machine that caused the event takes its next step.
//
// # Terms
//
//   - An activity is a coroutine of a client process. The worker is the main activity.
//   - An incarnation is the period between a machine's start and its next crash.
//   - A generation is a counter that cancels queued items when it is incremented.
//   - A pause suspends a whole process, and a stall only its worker.
//   - A program is user code that a client runs in place of a built-in lock.
//   - Traffic is a load of requests that programs serve. The drain period follows the last
//     request, and overtime may follow that, for work that the programs have deferred.
//   - The world is idle when no client runs, no message is in flight and no fault is pending.
//
// # Files
//
//	engine, queue        the event loop and its operations
//	record, finish       the trace, its limits and its end; see also overtime and untested
//	config, build        the description and construction of machines
//	endpoint             the state common to all machines
//	process, activity    clients and their coroutines
//	env, call            the implementation of lock.Env
//	program*             clients that run user code
//	network, links       messages in flight, and link faults
//	async, connection    client connections; pipe orders and retransmits their messages
//	redis_host           a Redis node; see also replication, wait and sharding
//	session, console     a node's end of a connection
//	sentinel, consensus  Redis Sentinel, and the linearizable lock service
//	resource, database   protected resources, and database locks
//	traffic, table       request load, and the table behind a cache
//	fault, terminate     faults and their triggers
package world

// Version is the engine version. It must change whenever an existing run would produce a
// different trace, so that a link from an older engine is flagged instead of silently showing
// a different result.
const Version = "14"
