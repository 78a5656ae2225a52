package sentinel

import "lockstep/sim/trace"

// handleAnnouncement adopts another sentinel's configuration if it is newer.
func (s *Sentinel) handleAnnouncement(m Announcement, planned bool) {
	s.observeEpoch(m.Epoch)
	if m.ConfigEpoch <= s.disk.configEpoch || s.node(m.Primary) == nil {
		return
	}
	if m.Primary == s.disk.primary {
		s.disk.configEpoch = m.ConfigEpoch
		return
	}
	s.switchTo(m.Primary, m.ConfigEpoch, planned)
}

// announce sends the configuration to the other sentinels when that is due. It sends nothing
// before the first failover.
func (s *Sentinel) announce() {
	if s.disk.configEpoch == 0 || s.now < s.announceAt {
		return
	}
	s.announceAt = s.now.Add(s.config.TellEvery)
	config := Announcement{Epoch: s.disk.epoch, Primary: s.disk.primary, ConfigEpoch: s.disk.configEpoch}
	var m Message = config
	if s.disk.planned {
		m = plannedAnnouncement{config}
	}
	for _, p := range s.peers {
		s.send(p.id, m)
	}
}

// switchTo changes the configured primary. It discards the reports about the old primary and
// the nodes' known roles.
func (s *Sentinel) switchTo(primary trace.NodeID, configEpoch int64, planned bool) {
	s.emit(Fact{What: Switched, Node: primary, From: s.disk.primary, Epoch: configEpoch})
	if planned { // the old primary's first INFO comes too early for a repair, which must wait for the second
		s.primary().infoAt = s.now.Add(infoPeriod)
	}
	s.disk.primary, s.disk.configEpoch, s.disk.planned = primary, configEpoch, planned
	s.disk.epoch = max(s.disk.epoch, configEpoch)
	s.odown, s.electionPending, s.retryAt = false, false, 0
	s.failover = failover{}
	for _, n := range s.nodes {
		n.known, n.reconfiguring = false, false
	}
	for _, p := range s.peers {
		p.down = false
	}
}
