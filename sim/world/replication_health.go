package world

import (
	"slices"

	"lockstep/sim/trace"
)

// A primary and its replica learn of a silent link only from missing heartbeats. These are not
// sent as messages: the link's faults tell when the last one would have arrived.

// replTimeout is Redis's default repl-timeout, after which either end drops a silent connection.
const replTimeout = trace.Minute

// lastHeard returns when the node last received a heartbeat from a connected peer.
func (h *redisHost) lastHeard(peer *redisHost) trace.Time {
	if link := h.w.links.get(peer.name, h.name); link.silentAt(h.w.now) {
		return link.silentSince
	}
	return h.w.now
}

// hangUp tells the peers that the node can reach that its replication streams have closed.
func (h *redisHost) hangUp() {
	clear(h.asPrimary.silentReplicas)
	for _, peer := range h.w.hosts {
		if link := h.w.links.get(h.name, peer.name); link.silentAt(h.w.now) {
			continue
		}
		delete(peer.asPrimary.silentReplicas, h)
		if peer.asReplica.primary == h {
			peer.asReplica.noticesAt = min(peer.asReplica.noticesAt, h.w.now)
		}
	}
}

// linkDown returns how long a replica has known that it is disconnected from its primary. Like
// Redis, it reports no downtime if it has not connected since a restart.
func (h *redisHost) linkDown() trace.Duration {
	switch r := &h.asReplica; {
	case r.stream != nil:
		return max(0, h.w.now.Sub(h.lastHeard(r.primary))-replTimeout)
	case r.dropped:
		return max(0, h.w.now.Sub(r.noticesAt))
	}
	return 0
}

// requireReplicas turns on min-replicas-to-write, if it is configured.
func (h *redisHost) requireReplicas() {
	if c := &h.w.config.Replication; c.MinReplicasToWrite > 0 && c.MinReplicasMaxLag > 0 {
		h.redis.RequireReplicas(h.hasEnoughReplicas)
	}
}

// hasEnoughReplicas reports whether a primary satisfies min-replicas-to-write.
func (h *redisHost) hasEnoughReplicas() bool {
	config, good := &h.w.config.Replication, 0
	for _, replica := range h.w.hosts {
		heard, connected := h.asPrimary.silentReplicas[replica]
		if slices.ContainsFunc(h.asPrimary.streams, func(s *replicationStream) bool { return s.replica == replica && s.acked != notSynced }) {
			heard, connected = h.lastHeard(replica), true
		}
		if connected && h.w.now.Sub(heard) <= min(config.MinReplicasMaxLag, replTimeout) {
			good++
		}
	}
	return good >= config.MinReplicasToWrite
}
