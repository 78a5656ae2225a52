package redis

import (
	"math"

	"lockstep/sim/trace"
)

// Persistence decides which data survives a power failure. It models the Redis settings
// appendonly and appendfsync.
type Persistence uint8

const (
	Never       Persistence = iota // appendonly no: all data is lost
	EverySecond                    // appendfsync everysec: writes of the current second are lost
	Always                         // appendfsync always: nothing is lost
)

// Data specifies how much of a node's data survives a crash.
type Data uint8

const (
	Keep   Data = iota // everything: only the process crashed
	Lose               // nothing: the disk is lost, or there was none
	Policy             // a power failure: the node's Persistence decides
)

// Crash stops the node at the time now and discards data according to d. It returns the keys
// that were lost or rolled back, sorted by name. An expired key is not restored.
func (n *Node) Crash(now trace.Local, d Data) (lost []trace.Key) {
	n.begin(now)
	if d == Policy {
		switch n.persistence {
		case Never:
			d = Lose
		case Always:
			d = Keep
		}
	}
	switch d {
	case Lose:
		n.clear()
	case Policy:
		n.rollBackUnsynced()
	}
	lost = n.describeKeys(n.takeChanges())
	n.unsynced = n.unsynced.reset()
	return lost
}

// rollBackUnsynced undoes the writes since the last fsync.
func (n *Node) rollBackUnsynced() {
	for _, name := range n.unsynced.names(nil) {
		s := n.unsynced[name]
		if n.role == Primary && s.expired(millis(n.now)) {
			s = keyState{}
		}
		n.restore(name, s)
	}
	n.removeExpired()
}

// Restart starts the node with the data that survived the crash. Deadlines are absolute, so
// downtime counts against TTLs. The script cache and the replication offset are lost, and
// the role is kept.
func (n *Node) Restart() {
	n.scripts.Restart()
	n.syncedAt = neverSynced
	n.offset = 0
	n.linked = false
	n.followers = nil
	n.sessions, n.blocked, n.lastSessionID, n.processed = nil, nil, 0, 0
	clear(n.index.watchers)
}

// neverSynced is earlier than any clock reading.
const neverSynced = math.MinInt64

// fsync makes all writes durable if the clock has reached a later second than at the last
// fsync. Redis uses the same test, so after the clock jumps back, nothing is synced until it
// passes its earlier reading.
func (n *Node) fsync() {
	if n.persistence != EverySecond {
		return
	}
	if second := floorDiv(int64(n.now), int64(trace.Second)); second > n.syncedAt {
		n.syncedAt = second
		n.unsynced = n.unsynced.reset()
	}
}
