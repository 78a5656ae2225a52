// Package redis implements a sandboxed Redis server that runs in virtual time.
//
// [Node.Exec] runs one command at the time that the caller gives for the node's wall clock,
// and returns the reply and the state of every key that the command named. The package
// never listens, blocks or reads a clock, so the same calls give the same results.
//
// # Miniredis
//
// Each node has its own miniredis, which it calls without a connection. Miniredis stores the
// values, and executes the basic hash, list, set and sorted set commands and a few others,
// such as EXISTS, MGET and GETDEL. It is a test double: it trusts its caller, handles time
// differently from Redis, and builds a Lua VM for every script. The node therefore
//
//   - accepts only the commands in commands.go, and checks arguments and sizes before
//     miniredis sees them;
//   - implements SET, GET, DEL, counters, scans, transactions, pub/sub and blocking itself;
//   - keeps the deadlines of keys, so miniredis never sees a TTL;
//   - keeps streams, because miniredis cannot export or restore their consumer groups;
//   - runs scripts in package script, within a budget of steps and memory;
//   - recovers from a panic and returns an error reply.
//
// The reference is Redis 7. Differential tests send generated commands to a node and to
// a real server, and compare the replies byte for byte. docs/fidelity.md lists the known
// differences and the limits.
//
// # Expiry
//
// [Node.NextExpiry] returns when the next key expires. Calling [Node.Expire] at that time
// returns the expired keys. Commands never see an expired key, even without that call.
//
// # Connections
//
// [Node.Connect] opens a [Session], which adds the state of a connection:
// the selected database, transactions, subscriptions and blocking commands.
//
// # Crashes and replication
//
// A node's [Persistence] decides which data survives [Node.Crash] and [Node.Restart].
//
// A node is a primary or a replica ([Node.SetRole]). A primary lists each change as an
// [Effect] in its [Result]. The caller passes those to a replica with [Node.Apply], or
// resynchronizes it with [Node.Load]. A replica hides expired keys but never deletes them
// itself. Since the caller owns the network and the clock, REPLICAOF and WAIT only return
// a request in the Result.
package redis
